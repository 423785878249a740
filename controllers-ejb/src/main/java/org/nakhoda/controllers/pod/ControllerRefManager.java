package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.meta.OwnerReferences;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adopts the objects that a controlling object selects, and releases those that it no longer selects.
 *
 * @param owned what the owner keeps as it is
 * @param adopt what has no controller and matches
 * @param release what the owner controls and does not match
 */
public record ControllerRefManager<T extends HasMetadata>(List<T> owned, List<T> adopt, List<T> release) {
    /**
     * @param controlled objects that the owner controls now
     * @param orphans objects of its namespace without a controller
     * @param adoptable what an orphan must be besides matching
     */
    public static <T extends HasMetadata> ControllerRefManager<T> plan(
            HasMetadata owner,
            LabelSelector selector,
            List<T> controlled,
            List<T> orphans,
            Predicate<? super T> adoptable) {
        List<T> owned = new ArrayList<>();
        List<T> release = new ArrayList<>();
        for (T object : controlled) {
            if (selector.matches(labels(object))) {
                owned.add(object);
            } else if (!OwnerReferences.isTerminating(owner)) {
                release.add(object);
            }
        }
        List<T> adopt = OwnerReferences.isTerminating(owner)
                ? List.of()
                : orphans.stream()
                        .filter(orphan -> !OwnerReferences.isTerminating(orphan))
                        .filter(orphan -> selector.matches(labels(orphan)))
                        .filter(adoptable)
                        .toList();
        return new ControllerRefManager<>(List.copyOf(owned), adopt, List.copyOf(release));
    }

    private static Map<String, String> labels(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? Map.of() : labels;
    }

    /**
     * Carries the plan out. The writes name one owner each and may be repeated: a cache that does not show them yet asks for them
     * again.
     *
     * @param mayAdopt asks the API whether the owner still exists and is not going away; asked at most once
     * @return what the owner controls now
     * @throws KubernetesClientException if something could not be adopted: whoever counted without it would make it anew
     */
    public List<T> settle(HasMetadata owner, KubernetesClient client, BooleanSupplier mayAdopt) {
        release.forEach(object -> release(object, owner, client));
        if (adopt.isEmpty()) {
            return owned;
        }
        if (!mayAdopt.getAsBoolean()) {
            throw new KubernetesClientException(
                    owner.getKind() + " " + owner.getMetadata().getName()
                            + " is being deleted and cannot adopt objects",
                    HttpURLConnection.HTTP_CONFLICT,
                    null);
        }
        List<T> all = new ArrayList<>(owned);
        KubernetesClientException refusal = null;
        for (T object : adopt) {
            try {
                all.add(patchOwner(object, reference(OwnerReferences.controllerReference(owner)), client));
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    refusal = e;
                }
            }
        }
        if (refusal != null) {
            throw refusal;
        }
        return List.copyOf(all);
    }

    /**
     * For {@link #settle}.
     *
     * @param now asks the API for the owner; null if it is gone
     */
    public static BooleanSupplier stillWanted(HasMetadata owner, Supplier<? extends HasMetadata> now) {
        return () -> {
            HasMetadata fresh = now.get();
            return fresh != null
                    && fresh.getMetadata().getUid().equals(owner.getMetadata().getUid())
                    && !OwnerReferences.isTerminating(fresh);
        };
    }

    private static void release(HasMetadata object, HasMetadata owner, KubernetesClient client) {
        try {
            patchOwner(
                    object,
                    Json.object()
                            .put("$patch", "delete")
                            .put("uid", owner.getMetadata().getUid()),
                    client);
        } catch (KubernetesClientException e) {
            // gone, replaced by another one of its name, or released already
            int code = e.getCode();
            if (code != HttpURLConnection.HTTP_NOT_FOUND && code != HttpURLConnection.HTTP_CONFLICT && code != 422) {
                throw e;
            }
        }
    }

    /** Strategic merge patches find the owner by its uid in the list and leave the others alone. */
    private static <T extends HasMetadata> T patchOwner(T object, ObjectNode owner, KubernetesClient client) {
        ObjectNode patch = Json.object();
        ObjectNode metadata =
                patch.putObject("metadata").put("uid", object.getMetadata().getUid());
        metadata.putArray("ownerReferences").add(owner);
        return client.resource(object).patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString());
    }

    private static ObjectNode reference(OwnerReference owner) {
        return Json.object()
                .put("apiVersion", owner.getApiVersion())
                .put("kind", owner.getKind())
                .put("name", owner.getName())
                .put("uid", owner.getUid())
                .put("controller", owner.getController())
                .put("blockOwnerDeletion", owner.getBlockOwnerDeletion());
    }
}
