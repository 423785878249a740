package org.nakhoda.apiserver.console.view;

import java.time.Instant;
import java.util.Optional;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;

/** The health of what makes pods, by its own status. {@link AuthorizedStoreView#verdict} adds what its pods say. */
final class WorkloadHealth {
    private static final HealthStatus ROLLING = new HealthStatus(HealthState.BUSY, "Rolling");
    private static final HealthStatus SUSPENDED = new HealthStatus(HealthState.IDLE, "Suspended");

    private WorkloadHealth() {}

    static HealthStatus ofDeployment(JsonNode deployment) {
        StatusConditions stated = StatusConditions.in(deployment);
        if (isObserved(deployment) && stated.isFalse("Progressing") && !stated.isTrue("ReplicaFailure")) {
            return stated.verdict(HealthState.FAILING, "Progressing");
        }
        JsonNode status = deployment.path("status");
        HealthStatus verdict = ofReplicas(deployment, count(status, "updatedReplicas") < count(status, "replicas"));
        boolean held = JsonTreeAccessors.flag(deployment.path("spec"), "paused")
                && (verdict.health() == HealthState.OK || verdict.equals(ROLLING));
        return held ? new HealthStatus(HealthState.IDLE, "Paused") : verdict;
    }

    /** Pods below a partition, or that wait to be deleted by hand, are old on purpose. */
    static HealthStatus ofStatefulSet(JsonNode set) {
        JsonNode status = set.path("status");
        long kept = count(set.path("spec").path("updateStrategy").path("rollingUpdate"), "partition");
        return ofReplicas(set, rolls(set) && count(status, "updatedReplicas") + kept < count(status, "replicas"));
    }

    /** ReplicaSets and ReplicationControllers. */
    static HealthStatus ofReplicaSet(JsonNode set) {
        return ofReplicas(set, false);
    }

    private static HealthStatus ofReplicas(JsonNode workload, boolean rolling) {
        StatusConditions stated = StatusConditions.in(workload);
        if (stated.isTrue("ReplicaFailure")) {
            return stated.verdict(HealthState.FAILING, "ReplicaFailure");
        }
        JsonNode status = workload.path("status");
        long wanted = JsonTreeAccessors.number(workload.path("spec"), "replicas", 1);
        long there = count(status, "replicas");
        long ready = count(status, "readyReplicas");
        if (wanted == 0 && there == 0) {
            return new HealthStatus(HealthState.IDLE, "ScaledToZero");
        }
        if (rolling) {
            return ROLLING;
        }
        if (ready < wanted) {
            return HealthStatus.partlyReady(ready, wanted);
        }
        if (there > wanted) {
            return new HealthStatus(HealthState.BUSY, "ScalingDown");
        }
        return isObserved(workload) ? HealthStatus.OK : ROLLING;
    }

    static HealthStatus ofDaemonSet(JsonNode set) {
        JsonNode status = set.path("status");
        long wanted = count(status, "desiredNumberScheduled");
        long ready = count(status, "numberReady");
        if (!isObserved(set)
                || (rolls(set) && count(status, "updatedNumberScheduled") < count(status, "currentNumberScheduled"))) {
            return ROLLING;
        }
        if (wanted == 0) {
            return new HealthStatus(HealthState.IDLE, "NoNodes");
        }
        return ready < wanted ? HealthStatus.partlyReady(ready, wanted) : HealthStatus.OK;
    }

    /** A job that runs is well, however long that takes. */
    static HealthStatus ofJob(JsonNode job) {
        StatusConditions stated = StatusConditions.in(job);
        JsonNode status = job.path("status");
        Optional<String> failed = stated.firstTrue("Failed", "FailureTarget");
        if (failed.isPresent()) {
            return stated.verdict(HealthState.FAILING, failed.get());
        }
        if (stated.firstTrue("Complete", "SuccessCriteriaMet").isPresent()) {
            return new HealthStatus(HealthState.IDLE, "Completed");
        }
        if (JsonTreeAccessors.flag(job.path("spec"), "suspend")) {
            return SUSPENDED;
        }
        long active = count(status, "active");
        if (active > 0 && count(status, "ready") >= active) {
            return HealthStatus.OK;
        }
        return new HealthStatus(HealthState.BUSY, count(status, "failed") > 0 ? "Retrying" : "Starting");
    }

    static HealthStatus ofCronJob(JsonNode cron) {
        if (JsonTreeAccessors.flag(cron.path("spec"), "suspend")) {
            return SUSPENDED;
        }
        JsonNode status = cron.path("status");
        Instant began = ColumnFactories.instant(JsonTreeAccessors.text(status, "lastScheduleTime"));
        Instant succeeded = ColumnFactories.instant(JsonTreeAccessors.text(status, "lastSuccessfulTime"));
        if (began != null && status.path("active").isEmpty() && (succeeded == null || succeeded.isBefore(began))) {
            return new HealthStatus(HealthState.FAILING, "LastRunFailed").dated(began.toString());
        }
        return HealthStatus.OK;
    }

    private static boolean rolls(JsonNode set) {
        return !JsonTreeAccessors.text(set.path("spec"), "updateStrategy", "type")
                .equals("OnDelete");
    }

    private static boolean isObserved(JsonNode workload) {
        return count(workload.path("status"), "observedGeneration") >= count(workload.path("metadata"), "generation");
    }

    private static long count(JsonNode parent, String field) {
        return JsonTreeAccessors.number(parent, field, 0);
    }
}
