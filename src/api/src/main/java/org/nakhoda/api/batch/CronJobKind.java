package org.nakhoda.api.batch;

import java.time.Instant;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.core.WorkloadColumns;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Jobs by the clock. */
public final class CronJobKind {
    private CronJobKind() {}

    public static ResourceType declare() {
        return ResourceType.of("batch", "v1", "CronJob")
                .plural("cronjobs")
                .shortNames("cj")
                .categories("all")
                .subresources("status")
                .schema(BuiltinSchemas.of("io.k8s.api.batch.v1.CronJob"))
                .strategy(new CronJobStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Schedule", "Cron schedule", o -> JsonTreeAccessors.text(o, "spec", "schedule")),
                        ColumnFactories.text(
                                "Timezone",
                                "Time zone of the schedule",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "spec", "timeZone"))),
                        ColumnFactories.text("Suspend", "Whether it is suspended", CronJobKind::suspended)
                                .as("boolean"),
                        ColumnFactories.number("Active", "Number of active jobs", o -> o.path("status")
                                .path("active")
                                .size()),
                        ColumnFactories.timed(
                                "Last Schedule", "Time since it was last scheduled", CronJobKind::lastSchedule),
                        ColumnFactories.AGE,
                        ColumnFactories.wide(
                                "Containers", "Names of the containers", o -> WorkloadColumns.containers(template(o))),
                        ColumnFactories.wide(
                                "Images", "Images of the containers", o -> WorkloadColumns.images(template(o))),
                        ColumnFactories.wide(
                                "Selector",
                                "Label selector of its jobs' pods",
                                o -> ColumnFactories.selector(o.path("spec")
                                        .path("jobTemplate")
                                        .path("spec")
                                        .path("selector"))))
                .build();
    }

    private static String suspended(ObjectNode cronJob) {
        return JsonTreeAccessors.flag(cronJob.path("spec"), "suspend") ? "True" : "False";
    }

    private static String lastSchedule(ObjectNode cronJob, Instant now) {
        String last = JsonTreeAccessors.text(cronJob, "status", "lastScheduleTime");
        return last.isEmpty() ? ColumnFactories.NONE : ColumnFactories.age(last, now);
    }

    private static JsonNode template(ObjectNode cronJob) {
        return cronJob.path("spec").path("jobTemplate").path("spec").path("template");
    }
}
