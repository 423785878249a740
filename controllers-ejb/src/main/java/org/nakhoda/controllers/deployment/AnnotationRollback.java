package org.nakhoda.controllers.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nakhoda.controllers.pod.PodTemplateHash;

/**
 * The return to a former revision that an annotation asks for, as clients did before {@code kubectl rollout undo} sent the
 * template itself. The request is withdrawn whatever becomes of it.
 *
 * @param deployment as it is to be
 * @param isDone whether it has another template now
 * @param reason of the event that tells the outcome
 */
record AnnotationRollback(Deployment deployment, boolean isDone, String reason, String message) {
    /** Annotation: the number of the revision, 0 for the one before. */
    static final String TO = "deprecated.deployment.rollback.to";

    private static final String NOT_FOUND = "DeploymentRollbackRevisionNotFound";

    /** What is no number asks for nothing. */
    static boolean isWanted(Deployment deployment) {
        return RevisionAnnotations.number(deployment, TO, -1) >= 0;
    }

    static AnnotationRollback of(Deployment deployment, DeploymentReplicaSets generations) {
        List<ReplicaSet> all = generations.all();
        long asked = RevisionAnnotations.number(deployment, TO, 0);
        long revision = asked == 0 ? beforeLast(all) : asked;
        if (revision == 0) {
            return refused(deployment, NOT_FOUND, "Unable to find last revision.");
        }
        Optional<ReplicaSet> target = all.stream()
                .filter(set -> RevisionAnnotations.of(set) == revision)
                .findFirst();
        if (target.isEmpty()) {
            return refused(deployment, NOT_FOUND, "Unable to find the revision to rollback to.");
        }
        String quoted = "\"" + deployment.getMetadata().getName() + "\"";
        if (generations.current().equals(target)) {
            return refused(
                    deployment,
                    "DeploymentRollbackTemplateUnchanged",
                    "The rollback revision contains the same template as current deployment " + quoted);
        }
        return new AnnotationRollback(
                returned(deployment, target.get()),
                true,
                "DeploymentRollback",
                "Rolled back deployment " + quoted + " to revision " + revision);
    }

    private static long beforeLast(List<ReplicaSet> sets) {
        return sets.stream()
                .map(RevisionAnnotations::of)
                .sorted((one, other) -> Long.compare(other, one))
                .skip(1)
                .findFirst()
                .orElse(0L);
    }

    private static AnnotationRollback refused(Deployment deployment, String reason, String message) {
        return new AnnotationRollback(
                withdrawn(deployment, RevisionAnnotations.annotations(deployment)), false, reason, message);
    }

    private static Deployment returned(Deployment deployment, ReplicaSet target) {
        return new DeploymentBuilder(withdrawn(deployment, RevisionAnnotations.forReturn(deployment, target)))
                .editSpec()
                .withTemplate(target.getSpec().getTemplate())
                .editTemplate()
                .editMetadata()
                .removeFromLabels(PodTemplateHash.LABEL)
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Deployment withdrawn(Deployment deployment, Map<String, String> annotations) {
        Map<String, String> left = new TreeMap<>(annotations);
        left.remove(TO);
        return new DeploymentBuilder(deployment)
                .editMetadata()
                .withAnnotations(left)
                .endMetadata()
                .build();
    }
}
