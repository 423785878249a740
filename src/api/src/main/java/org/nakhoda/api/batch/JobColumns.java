package org.nakhoda.api.batch;

import java.time.Duration;
import java.time.Instant;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.HumanDuration;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.WorkloadColumns;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get jobs}. */
final class JobColumns {
    private JobColumns() {}

    static Column[] columns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text("Status", "Status of the job", JobColumns::status),
            ColumnFactories.text(
                    "Completions", "Succeeded pods out of the desired completions", JobColumns::completions),
            ColumnFactories.timed("Duration", "Run time of the job", JobColumns::duration),
            ColumnFactories.AGE,
            WorkloadColumns.CONTAINERS,
            WorkloadColumns.IMAGES,
            WorkloadColumns.SELECTOR
        };
    }

    private static String status(ObjectNode job) {
        for (String type : new String[] {"Complete", "Failed"}) {
            if (holds(job, type)) {
                return type;
            }
        }
        if (job.path("metadata").has("deletionTimestamp")) {
            return "Terminating";
        }
        for (String type : new String[] {"Suspended", "FailureTarget", "SuccessCriteriaMet"}) {
            if (holds(job, type)) {
                return type;
            }
        }
        return "Running";
    }

    private static boolean holds(ObjectNode job, String type) {
        for (ObjectNode condition : JsonTreeAccessors.objects(job.path("status"), "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals(type)
                    && JsonTreeAccessors.text(condition, "status").equals("True")) {
                return true;
            }
        }
        return false;
    }

    private static String completions(ObjectNode job) {
        long succeeded = JsonTreeAccessors.number(job.path("status"), "succeeded", 0);
        JsonNode spec = job.path("spec");
        if (spec.has("completions")) {
            return succeeded + "/" + JsonTreeAccessors.scalar(spec.path("completions"));
        }
        long parallelism = JsonTreeAccessors.number(spec, "parallelism", 0);
        return parallelism > 1 ? succeeded + "/1 of " + parallelism : succeeded + "/1";
    }

    private static String duration(ObjectNode job, Instant now) {
        Instant start = ColumnFactories.instant(JsonTreeAccessors.text(job, "status", "startTime"));
        if (start == null) {
            return "";
        }
        Instant end = ColumnFactories.instant(JsonTreeAccessors.text(job, "status", "completionTime"));
        return HumanDuration.of(Duration.between(start, end == null ? now : end));
    }
}
