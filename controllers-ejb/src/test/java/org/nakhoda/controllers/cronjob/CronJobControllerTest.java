package org.nakhoda.controllers.cronjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.controllers.autoscaling.FakeCache;
import org.nakhoda.controllers.autoscaling.StubApiServer;
import tools.jackson.databind.JsonNode;

class CronJobControllerTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:30Z");
    private static final ObjectName REPORT = new ObjectName("shop", "report");
    private static final String JOBS = "/apis/batch/v1/namespaces/shop/jobs";

    /** The Job of noon, by the minutes since 1970. */
    private static final String NOON_JOB =
            "report-" + Instant.parse("2026-11-22T12:00:00Z").getEpochSecond() / 60;

    private final StubApiServer api = new StubApiServer();
    private final KubernetesClient client = api.client();
    private final List<CronJob> cronJobs = new ArrayList<>();
    private final List<Job> jobs = new ArrayList<>();
    private final CronJobController controller = new CronJobController(
            new FakeCache<>(cronJobs),
            new FakeCache<>(jobs),
            client,
            new EventRecorder(client, "cronjob-controller", "", Runnable::run, () -> NOW),
            new MetricRegistry(),
            () -> NOW);

    private CronJobBuilder hourly(String policy) {
        return new CronJobBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("report")
                .withUid("uid-report")
                .withResourceVersion("7")
                .withCreationTimestamp("2026-11-22T11:30:00Z")
                .endMetadata()
                .withNewSpec()
                .withSchedule("0 * * * *")
                .withConcurrencyPolicy(policy)
                .withNewJobTemplate()
                .withNewSpec()
                .endSpec()
                .endJobTemplate()
                .endSpec()
                .withNewStatus()
                .endStatus();
    }

    private void there(CronJob cronJob) {
        cronJobs.add(cronJob);
        api.serve(
                "/apis/batch/v1/namespaces/shop/cronjobs/report",
                client.getKubernetesSerialization().asJson(cronJob));
    }

    private Job run(String name) {
        Job job = new JobBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withUid("uid-" + name)
                .withResourceVersion("8")
                .withOwnerReferences(OwnerReferences.controllerReference(cronJobs.get(0)))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
        api.serve(JOBS + "/" + name, client.getKubernetesSerialization().asJson(job));
        return job;
    }

    private CronJobStatus lastStatus() {
        List<JsonNode> written = api.writesTo("/cronjobs/report/status");
        assertThat(written).isNotEmpty();
        return client.getKubernetesSerialization()
                .unmarshal(written.get(written.size() - 1).toString(), CronJob.class)
                .getStatus();
    }

    private List<String> events() {
        return api.writesTo("/events").stream()
                .map(event -> event.path("reason").asString() + ": "
                        + event.path("message").asString())
                .toList();
    }

    @Test
    void aJobThatSomebodyStartedByHandNeitherHoldsBackTheNextOneNorGoesForIt() {
        for (String policy : List.of("Forbid", "Replace")) {
            cronJobs.clear();
            jobs.clear();
            there(hourly(policy).build());
            jobs.add(run("by-hand"));

            controller.reconcile(REPORT);
        }

        assertThat(api.writesTo("/jobs")).hasSize(2);
        assertThat(api.writes()).noneMatch(write -> write.method().equals("DELETE"));
        assertThat(events())
                .contains("UnexpectedJob: Saw a job that the controller did not create or forgot: by-hand")
                .contains("SuccessfulCreate: Created job " + NOON_JOB);
        assertThat(lastStatus().getActive())
                .extracting(reference -> reference.getName())
                .containsExactly(NOON_JOB);
    }

    @Test
    void aJobThatWasMadeBeforeARestartIsNotMadeAgainAndBecomesKnown() {
        there(hourly("Allow").build());
        run(NOON_JOB);

        controller.reconcile(REPORT);

        assertThat(api.writesTo("/jobs")).isEmpty();
        assertThat(lastStatus().getLastScheduleTime()).isEqualTo("2026-11-22T12:00:00Z");
        assertThat(lastStatus().getActive())
                .extracting(reference -> reference.getUid())
                .containsExactly("uid-" + NOON_JOB);
    }

    @Test
    void aJobThatTheCacheDoesNotShowYetIsNotMissing() {
        there(hourly("Allow").build());
        Job young = run(NOON_JOB);
        cronJobs.set(
                0,
                hourly("Allow")
                        .editStatus()
                        .withLastScheduleTime("2026-11-22T12:00:00Z")
                        .addToActive(JobsOfCronJob.reference(young))
                        .endStatus()
                        .build());

        controller.reconcile(REPORT);

        assertThat(api.writes()).isEmpty();
    }

    @Test
    void whatHasEndedIsToldOnceThoughTheNextJobIsRefused() {
        there(hourly("Forbid").build());
        Job done = new JobBuilder(run("report-1"))
                .withNewStatus()
                .withCompletionTime("2026-11-22T11:59:00Z")
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
        jobs.add(done);
        cronJobs.set(
                0,
                hourly("Forbid")
                        .editStatus()
                        .addToActive(JobsOfCronJob.reference(done))
                        .endStatus()
                        .build());
        api.refuse("/jobs");

        assertThatThrownBy(() -> controller.reconcile(REPORT)).isInstanceOf(KubernetesClientException.class);

        assertThat(lastStatus().getActive()).isEmpty();
        assertThat(lastStatus().getLastSuccessfulTime()).isEqualTo("2026-11-22T11:59:00Z");
        assertThat(events()).contains("SawCompletedJob: Saw completed job: report-1, condition: Complete");
    }

    @Test
    void aZoneThatIsNowhereIsToldEvenOfASuspendedCronJob() {
        there(hourly("Allow")
                .editSpec()
                .withSuspend(true)
                .withTimeZone("Atlantis/Harbour")
                .endSpec()
                .build());

        controller.reconcile(REPORT);

        assertThat(events())
                .containsExactly(
                        "UnknownTimeZone: invalid timeZone: \"Atlantis/Harbour\": unknown time zone Atlantis/Harbour");
    }

    @Test
    void aDayThatNeverComesIsTold() {
        there(hourly("Allow").editSpec().withSchedule("59 23 31 2 *").endSpec().build());

        controller.reconcile(REPORT);

        assertThat(events())
                .containsExactly("InvalidSchedule: invalid schedule: 59 23 31 2 * :"
                        + " time difference between two schedules is less than 1 second");
    }
}
