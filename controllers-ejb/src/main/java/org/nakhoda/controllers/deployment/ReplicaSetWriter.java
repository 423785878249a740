package org.nakhoda.controllers.deployment;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.client.write.WriteErrors;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodTemplateHash;
import tools.jackson.databind.node.ObjectNode;

/** What is written to a Deployment's ReplicaSets. */
final class ReplicaSetWriter {
    private static final String EVENT = "ScalingReplicaSet";
    private static final int LONGEST_NAME = 253;

    private final KubernetesClient client;
    private final EventRecorder events;
    private final InstantSource clock;

    ReplicaSetWriter(KubernetesClient client, EventRecorder events, InstantSource clock) {
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    /**
     * The ReplicaSets with a current one among them.
     *
     * @param deployment with the conditions and the revision that follow from it
     */
    record Current(Deployment deployment, DeploymentReplicaSets generations) {}

    /** Finds or makes the ReplicaSet of the Deployment's template and numbers it as the newest revision. */
    Current ensureCurrent(Deployment deployment, DeploymentReplicaSets generations) {
        boolean exists = generations.current().isPresent();
        DeploymentReplicaSets complete = exists
                ? updateCurrent(deployment, generations)
                : generations.withCurrent(create(deployment, generations));
        ReplicaSet current = complete.current().orElseThrow();
        Deployment numbered = copyRevision(deployment, current);
        String name = current.getMetadata().getName();
        if (DeploymentStatusCalculator.deadline(numbered).isPresent()) {
            boolean known = DeploymentStatusCalculator.CONDITIONS
                    .find(
                            DeploymentStatusCalculator.former(numbered).getConditions(),
                            DeploymentStatusCalculator.PROGRESSING)
                    .isPresent();
            if (!exists) {
                numbered = DeploymentController.withCondition(
                        numbered,
                        DeploymentStatusCalculator.condition(
                                DeploymentStatusCalculator.PROGRESSING,
                                ConditionAccessor.TRUE,
                                DeploymentStatusCalculator.NEW_SET_CREATED,
                                "Created new replica set \"" + name + "\"",
                                clock.instant()));
            } else if (!known) {
                numbered = DeploymentController.withCondition(
                        numbered,
                        DeploymentStatusCalculator.condition(
                                DeploymentStatusCalculator.PROGRESSING,
                                ConditionAccessor.TRUE,
                                DeploymentStatusCalculator.NEW_SET_FOUND,
                                "Found new replica set \"" + name + "\"",
                                clock.instant()));
            }
        }
        return new Current(numbered, complete);
    }

    /** Brings the annotations of an existing current ReplicaSet, and its minReadySeconds, up to date. */
    DeploymentReplicaSets updateCurrent(Deployment deployment, DeploymentReplicaSets generations) {
        ReplicaSet current = generations.current().orElseThrow();
        Map<String, String> before = RevisionAnnotations.annotations(current);
        Map<String, String> after =
                RevisionAnnotations.forCurrent(deployment, before, RevisionAnnotations.next(generations.old()));
        Integer minReady = deployment.getSpec().getMinReadySeconds();
        boolean sameMinReady = ReplicaArithmetic.orZero(minReady)
                == ReplicaArithmetic.orZero(current.getSpec().getMinReadySeconds());
        if (after.equals(before) && sameMinReady) {
            return generations;
        }
        ReplicaSet updated = client.resource(new ReplicaSetBuilder(current)
                        .editMetadata()
                        .withAnnotations(after)
                        .endMetadata()
                        .editSpec()
                        .withMinReadySeconds(minReady)
                        .endSpec()
                        .build())
                .update();
        return generations.withCurrent(updated);
    }

    /** By way of the status: a generation counts what people ask for. */
    private Deployment copyRevision(Deployment deployment, ReplicaSet current) {
        String revision = RevisionAnnotations.annotations(current).get(RevisionAnnotations.REVISION);
        if (Objects.equals(RevisionAnnotations.annotations(deployment).get(RevisionAnnotations.REVISION), revision)) {
            return deployment;
        }
        Deployment patched = MergePatch.of(deployment)
                .ifUnchanged()
                .metadata(metadata -> metadata.putObject("annotations").put(RevisionAnnotations.REVISION, revision))
                .send(client, "status");
        return new DeploymentBuilder(patched).withStatus(deployment.getStatus()).build();
    }

    private ReplicaSet create(Deployment deployment, DeploymentReplicaSets generations) {
        Integer collisions = DeploymentStatusCalculator.former(deployment).getCollisionCount();
        PodTemplateSpec template = deployment.getSpec().getTemplate();
        Object tree = client.getKubernetesSerialization().convertValue(template, Map.class);
        String hash = PodTemplateHash.of(tree, ReplicaArithmetic.orZero(collisions));
        ReplicaSet wanted = replicaSet(deployment, template, hash, generations);
        try {
            ReplicaSet created = client.resource(wanted).create();
            if (ReplicaArithmetic.wanted(created) > 0) {
                events.normal(
                        deployment,
                        EVENT,
                        "Scaled up replica set %s from 0 to %d"
                                .formatted(created.getMetadata().getName(), ReplicaArithmetic.wanted(created)));
            }
            return created;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return takenName(deployment, wanted, e);
            }
            if (!WriteErrors.isNamespaceTerminating(e)) {
                refused(deployment, wanted, e);
            }
            throw e;
        }
    }

    private static ReplicaSet replicaSet(
            Deployment deployment, PodTemplateSpec template, String hash, DeploymentReplicaSets generations) {
        Map<String, String> labels = new TreeMap<>(
                template.getMetadata() == null || template.getMetadata().getLabels() == null
                        ? Map.of()
                        : template.getMetadata().getLabels());
        labels.put(PodTemplateHash.LABEL, hash);
        LabelSelector selector = new LabelSelectorBuilder(deployment.getSpec().getSelector())
                .addToMatchLabels(PodTemplateHash.LABEL, hash)
                .build();
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace(deployment.getMetadata().getNamespace())
                .withName(name(deployment.getMetadata().getName(), hash))
                .withLabels(labels)
                .withAnnotations(RevisionAnnotations.forCurrent(
                        deployment, Map.of(), RevisionAnnotations.next(generations.old())))
                .withOwnerReferences(OwnerReferences.controllerReference(deployment))
                .endMetadata()
                .withNewSpec()
                .withReplicas(RollingUpdatePlanner.currentSize(deployment, generations.all(), 0))
                .withMinReadySeconds(deployment.getSpec().getMinReadySeconds())
                .withSelector(selector)
                .withTemplate(new PodTemplateSpecBuilder(template)
                        .editOrNewMetadata()
                        .withLabels(labels)
                        .endMetadata()
                        .build())
                .endSpec()
                .build();
    }

    /** The hash tells a Deployment's sets apart, so that of a long name the end has to go. */
    static String name(String deployment, String hash) {
        int room = LONGEST_NAME - 1 - hash.length();
        return (deployment.length() > room ? deployment.substring(0, room) : deployment) + "-" + hash;
    }

    /** The name exists: either the cache is late and it is ours, or another template has the same hash. */
    private ReplicaSet takenName(Deployment deployment, ReplicaSet wanted, KubernetesClientException conflict) {
        ReplicaSet present = client.resource(wanted).get();
        if (present != null
                && OwnerReferences.isControlledBy(present, deployment)
                && DeploymentReplicaSets.of(deployment, List.of(present))
                        .current()
                        .isPresent()) {
            return present;
        }
        int collisions = ReplicaArithmetic.orZero(
                DeploymentStatusCalculator.former(deployment).getCollisionCount());
        client.resource(new DeploymentBuilder(deployment)
                        .withStatus(new DeploymentStatusBuilder(DeploymentStatusCalculator.former(deployment))
                                .withCollisionCount(collisions + 1)
                                .build())
                        .build())
                .updateStatus();
        throw conflict;
    }

    private void refused(Deployment deployment, ReplicaSet wanted, KubernetesClientException cause) {
        String message = "Failed to create new replica set \"%s\": %s"
                .formatted(wanted.getMetadata().getName(), PodControl.reason(cause));
        events.warning(deployment, DeploymentStatusCalculator.SET_CREATE_ERROR, message);
        if (DeploymentStatusCalculator.deadline(deployment).isPresent()) {
            Deployment failed = DeploymentController.withCondition(
                    deployment,
                    DeploymentStatusCalculator.condition(
                            DeploymentStatusCalculator.PROGRESSING,
                            ConditionAccessor.FALSE,
                            DeploymentStatusCalculator.SET_CREATE_ERROR,
                            message,
                            clock.instant()));
            if (!failed.getStatus().equals(DeploymentStatusCalculator.former(deployment))) {
                client.resource(failed).updateStatus();
            }
        }
    }

    /** Sets a ReplicaSet's size and notes for which size of the Deployment that was. */
    ReplicaSet resize(Deployment deployment, ReplicaSetResize step) {
        ReplicaSet set = step.set();
        int before = ReplicaArithmetic.wanted(set);
        String desired = Integer.toString(ReplicaArithmetic.wanted(deployment));
        String most = Integer.toString(ReplicaArithmetic.wanted(deployment) + ReplicaArithmetic.maxSurge(deployment));
        Map<String, String> annotations = RevisionAnnotations.annotations(set);
        if (before == step.size()
                && desired.equals(annotations.get(RevisionAnnotations.DESIRED))
                && most.equals(annotations.get(RevisionAnnotations.MOST))) {
            return set;
        }
        ReplicaSet resized = MergePatch.of(set)
                .ifUnchanged()
                .metadata(metadata -> annotate(metadata, desired, most))
                .set(body -> body.putObject("spec").put("replicas", step.size()))
                .send(client);
        if (before != step.size()) {
            events.normal(
                    deployment,
                    EVENT,
                    "Scaled %s replica set %s from %d to %d"
                            .formatted(
                                    before < step.size() ? "up" : "down",
                                    set.getMetadata().getName(),
                                    before,
                                    step.size()));
        }
        return resized;
    }

    private static void annotate(ObjectNode metadata, String desired, String most) {
        metadata.putObject("annotations")
                .put(RevisionAnnotations.DESIRED, desired)
                .put(RevisionAnnotations.MOST, most);
    }

    void forgetOldRevisions(Deployment deployment, DeploymentReplicaSets generations) {
        RevisionAnnotations.forgotten(deployment, generations.old())
                .forEach(set -> UidPreconditionDelete.plain().of(set, client));
    }
}
