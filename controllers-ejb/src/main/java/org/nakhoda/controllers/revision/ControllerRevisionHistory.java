package org.nakhoda.controllers.revision;

import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.core.PodDefaults;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.pod.ControllerRefManager;
import org.nakhoda.controllers.pod.PodTemplateHash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the pod templates that a StatefulSet or a DaemonSet has had. Each is a ControllerRevision whose data is a patch that
 * brings the template back: {@code kubectl rollout undo} sends it as it is.
 */
public final class ControllerRevisionHistory {
    private static final Comparator<ControllerRevision> OLDEST_FIRST = Comparator.comparingLong(
                    ControllerRevision::getRevision)
            .thenComparing(revision -> String.valueOf(revision.getMetadata().getCreationTimestamp()))
            .thenComparing(revision -> revision.getMetadata().getName());

    /** Each is a name for the same template, in case somebody else has taken the one before. */
    private static final int MOST_NAMES = 16;

    private final Lister<ControllerRevision> revisions;
    private final KubernetesClient client;
    private final String hashLabel;

    /** @param hashLabel of the revisions, with the part of their names that tells templates apart */
    public ControllerRevisionHistory(Lister<ControllerRevision> revisions, KubernetesClient client, String hashLabel) {
        this.revisions = revisions;
        this.client = client;
        this.hashLabel = hashLabel;
    }

    /**
     * The revisions that an owner has, oldest first.
     *
     * @param mayAdopt asks the API whether the owner still exists and is not going away
     */
    public List<ControllerRevision> of(HasMetadata owner, LabelSelector selector, BooleanSupplier mayAdopt) {
        return ControllerRefManager.plan(
                        owner,
                        selector,
                        revisions.controlledBy(owner),
                        revisions.orphansIn(owner.getMetadata().getNamespace()),
                        revision -> true)
                .settle(owner, client, mayAdopt)
                .stream()
                .sorted(OLDEST_FIRST)
                .toList();
    }

    /**
     * The revision of a template: the newest one if it has not changed, an older one with a new number if the template is back,
     * or a new one.
     *
     * @param known the owner's, oldest first
     */
    public ControllerRevision ensure(HasMetadata owner, PodTemplateSpec template, List<ControllerRevision> known) {
        Map<String, Object> data = patch(template);
        Optional<ControllerRevision> equal = known.stream()
                .filter(revision -> data.equals(data(revision)))
                .reduce((older, newer) -> newer)
                .or(() -> known.stream()
                        .reduce((older, newer) -> newer)
                        .filter(latest -> isEquivalent(latest, template)));
        long newest = known.isEmpty() ? 0 : known.get(known.size() - 1).getRevision();
        if (equal.isEmpty()) {
            return create(owner, template, data, newest + 1);
        }
        return equal.get().getRevision() == newest
                ? equal.get()
                : MergePatch.of(equal.get())
                        .ifUnchanged()
                        .set(body -> body.put("revision", newest + 1))
                        .send(client);
    }

    /** A revision that another release or distribution wrote may lack newer defaults or have empty fields. That must not replace the pods. */
    private boolean isEquivalent(ControllerRevision revision, PodTemplateSpec template) {
        try {
            return withDefaults(template(revision)).equals(withDefaults(template));
        } catch (IllegalStateException | IllegalArgumentException e) {
            // whoever may write a revision can put anything into it
            return false;
        }
    }

    private JsonNode withDefaults(PodTemplateSpec template) {
        ObjectNode spec = Json.object();
        spec.set("template", Json.parse(client.getKubernetesSerialization().asJson(template)));
        PodDefaults.applyToTemplate(spec);
        return spec;
    }

    /** The template that a revision keeps. */
    public PodTemplateSpec template(ControllerRevision revision) {
        if (data(revision) instanceof Map<?, ?> data
                && data.get("spec") instanceof Map<?, ?> spec
                && spec.get("template") instanceof Map<?, ?> template) {
            Map<Object, Object> plain = new LinkedHashMap<>(template);
            plain.remove("$patch");
            return client.getKubernetesSerialization().convertValue(plain, PodTemplateSpec.class);
        }
        throw new IllegalStateException(
                "the ControllerRevision " + revision.getMetadata().getName() + " contains no pod template");
    }

    /**
     * Deletes the oldest revisions that nobody uses and the history has no room for.
     *
     * @param used names of revisions that pods or the owner's status refer to
     * @param limit how many that are not used stay
     */
    public void forget(List<ControllerRevision> known, Collection<String> used, int limit) {
        List<ControllerRevision> idle = known.stream()
                .filter(revision -> !used.contains(revision.getMetadata().getName()))
                .toList();
        idle.stream().limit(Math.max(0, idle.size() - limit)).forEach(revision -> UidPreconditionDelete.plain()
                .of(revision, client));
    }

    /** The client wraps what may be anything. */
    private static Object data(ControllerRevision revision) {
        return revision.getData() instanceof AnyType any ? any.getValue() : revision.getData();
    }

    /**
     * As it comes back from the API, where the numbers of what was never JSON have other types; and in the order of Kubernetes' own
     * controllers: their clients compare revisions letter by letter.
     */
    private Map<String, Object> patch(PodTemplateSpec template) {
        KubernetesSerialization json = client.getKubernetesSerialization();
        Map<String, Object> replacing = new TreeMap<>(Map.of("$patch", "replace"));
        json.unmarshal(json.asJson(template), Map.class)
                .forEach((key, value) -> replacing.put((String) key, inOrder(value)));
        return Map.of("spec", Map.of("template", replacing));
    }

    private static Object inOrder(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> sorted = new TreeMap<>();
            map.forEach((key, entry) -> sorted.put((String) key, inOrder(entry)));
            return sorted;
        }
        return value instanceof List<?> list
                ? list.stream().<Object>map(ControllerRevisionHistory::inOrder).toList()
                : value;
    }

    private ControllerRevision create(
            HasMetadata owner, PodTemplateSpec template, Map<String, Object> data, long number) {
        KubernetesClientException taken = null;
        for (int attempt = 0; attempt < MOST_NAMES; attempt++) {
            ControllerRevision wanted = revision(owner, template, data, number, attempt);
            try {
                return client.resource(wanted).create();
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
                taken = e;
            }
            // either the cache is late and it is ours, or another template has this name
            ControllerRevision present = client.resource(wanted).get();
            if (present != null && OwnerReferences.isControlledBy(present, owner) && data.equals(data(present))) {
                return present;
            }
        }
        throw taken;
    }

    private ControllerRevision revision(
            HasMetadata owner, PodTemplateSpec template, Map<String, Object> data, long number, int attempt) {
        String hash = PodTemplateHash.of(data, attempt);
        Map<String, String> labels = new TreeMap<>();
        if (template.getMetadata() != null && template.getMetadata().getLabels() != null) {
            labels.putAll(template.getMetadata().getLabels());
        }
        labels.put(hashLabel, hash);
        return new ControllerRevisionBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(owner.getMetadata().getName() + "-" + hash)
                .withLabels(labels)
                .withAnnotations(owner.getMetadata().getAnnotations())
                .withOwnerReferences(OwnerReferences.controllerReference(owner))
                .endMetadata()
                .withData(data)
                .withRevision(number)
                .build();
    }
}
