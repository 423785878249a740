package org.nakhoda.controllers.deployment;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.controllers.pod.PodTemplateHash;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Deployment's ReplicaSets, sorted out.
 *
 * @param current the one whose template is the Deployment's, if it exists
 * @param old all others, oldest first
 */
record DeploymentReplicaSets(Optional<ReplicaSet> current, List<ReplicaSet> old) {
    private static final Schema TEMPLATE = BuiltinSchemas.of("io.k8s.api.core.v1.PodTemplateSpec");

    static DeploymentReplicaSets of(Deployment deployment, List<ReplicaSet> sets) {
        PodTemplateSpec wanted = deployment.getSpec().getTemplate();
        List<ReplicaSet> byAge =
                sets.stream().sorted(ReplicaArithmetic.OLDEST_FIRST).toList();
        // with several equal ones, which only a race can make, all must choose the same
        Optional<ReplicaSet> current = byAge.stream()
                .filter(set -> isCopyOf(wanted, set.getSpec().getTemplate())
                        || bare(set.getSpec().getTemplate()).equals(bare(wanted)))
                .findFirst();
        return new DeploymentReplicaSets(
                current,
                byAge.stream()
                        .filter(set -> current.isEmpty() || set != current.get())
                        .toList());
    }

    /** The usual case, which needs no conversion: they differ in nothing but the label that only ReplicaSets carry. */
    private static boolean isCopyOf(PodTemplateSpec wanted, PodTemplateSpec template) {
        return template.getMetadata() != null
                && Objects.equals(template.getSpec(), wanted.getSpec())
                && new ObjectMetaBuilder(template.getMetadata())
                        .removeFromLabels(PodTemplateHash.LABEL)
                        .build()
                        .equals(wanted.getMetadata());
    }

    /** A template without the label that only ReplicaSets carry, and without regard to which release stored it. */
    private static ObjectNode bare(PodTemplateSpec template) {
        ObjectNode bare = (ObjectNode) Json.parse(Serialization.asJson(template));
        if (bare.path("metadata").get("labels") instanceof ObjectNode labels) {
            labels.remove(PodTemplateHash.LABEL);
        }
        SchemaConformanceResult.check(TEMPLATE, bare);
        return bare;
    }

    List<ReplicaSet> all() {
        List<ReplicaSet> all = new ArrayList<>(old);
        current.ifPresent(all::add);
        return all;
    }

    DeploymentReplicaSets withCurrent(ReplicaSet set) {
        return new DeploymentReplicaSets(Optional.of(set), old);
    }
}
