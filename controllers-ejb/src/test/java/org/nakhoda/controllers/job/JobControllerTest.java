package org.nakhoda.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.autoscaling.FakeCache;
import org.nakhoda.controllers.autoscaling.StubApiServer;
import org.nakhoda.controllers.pod.PodControlWithExpectations;
import org.nakhoda.controllers.pod.PodFixtures;
import tools.jackson.databind.JsonNode;

class JobControllerTest {
    private static final ObjectName COUNT = new ObjectName("shop", "count");

    private final StubApiServer api = new StubApiServer();
    private final KubernetesClient client = api.client();
    private final List<Job> jobs = new ArrayList<>();
    private final Set<String> released = ConcurrentHashMap.newKeySet();
    /** Runs while the controller reads the pods. */
    private Runnable afterListing = () -> {};

    private final List<Pod> pods = new ArrayList<>() {
        @Override
        public Stream<Pod> stream() {
            afterListing.run();
            return super.stream();
        }
    };
    private final MetricRegistry metrics = new MetricRegistry();
    private final JobController controller = new JobController(
            new FakeCache<>(jobs),
            new FakeCache<>(pods),
            client,
            new EventRecorder(client, "job-controller", "", Runnable::run, () -> NOON),
            new PodControlWithExpectations(new Informers(client, Runnable::run).of(Pod.class), "Job", () -> NOON),
            released,
            new JobMetrics(metrics),
            () -> NOON);

    private static JobBuilder job() {
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("count")
                .withUid("uid-count")
                .withResourceVersion("7")
                .endMetadata()
                .withNewSpec()
                .withCompletions(3)
                .withParallelism(3)
                .withBackoffLimit(0)
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .withNewTemplate()
                .withNewSpec()
                .withRestartPolicy("Never")
                .endSpec()
                .endTemplate()
                .endSpec()
                .withNewStatus()
                .withStartTime(NOON.minusSeconds(60).toString())
                .endStatus();
    }

    private Pod running(String name) {
        return running(name, jobs.get(0));
    }

    private static Pod running(String name, HasMetadata owner) {
        return new PodBuilder(PodFixtures.inPhase(PodFixtures.pod(name), "Running"))
                .editMetadata()
                .withOwnerReferences(OwnerReferences.controllerReference(owner))
                .addToFinalizers(JobAccessors.TRACKING)
                .endMetadata()
                .build();
    }

    private List<String> writesTo(String path) {
        return api.writes().stream()
                .filter(write -> write.path().endsWith(path))
                .map(StubApiServer.Write::method)
                .toList();
    }

    private JobStatus lastStatus() {
        List<JsonNode> written = api.writesTo("/jobs/count/status");
        assertThat(written).isNotEmpty();
        return client.getKubernetesSerialization()
                .unmarshal(written.get(written.size() - 1).toString(), Job.class)
                .getStatus();
    }

    @Test
    void whoIsSentAwayByASuspensionHasNotFailed() {
        jobs.add(job().editSpec().withSuspend(true).endSpec().build());
        pods.addAll(List.of(running("a"), running("b")));

        controller.reconcile(COUNT);

        assertThat(writesTo("/pods/a")).containsExactly("PATCH", "DELETE");
        assertThat(api.writesTo("/pods/a").get(0).path("metadata").path("$deleteFromPrimitiveList/finalizers"))
                .hasSize(1);
        JobStatus status = lastStatus();
        assertThat(status.getActive()).isZero();
        assertThat(status.getTerminating()).isEqualTo(2);
        assertThat(status.getFailed()).isZero();
        assertThat(status.getStartTime()).isNull();
        assertThat(status.getConditions()).extracting(JobCondition::getType).containsExactly("Suspended");
    }

    @Test
    void aPodThatIsAdoptedIsCountedLikeTheOthers() {
        jobs.add(job().build());
        api.serve(
                "/apis/batch/v1/namespaces/shop/jobs/count",
                client.getKubernetesSerialization().asJson(jobs.get(0)));
        pods.add(PodFixtures.inPhase(PodFixtures.pod("a"), "Running"));
        api.serve(
                "/api/v1/namespaces/shop/pods/a",
                client.getKubernetesSerialization().asJson(pods.get(0)));

        controller.reconcile(COUNT);

        List<JsonNode> patches = api.writesTo("/pods/a");
        assertThat(patches).hasSize(2);
        assertThat(patches.get(0).path("metadata").path("finalizers").path(0).asString())
                .isEqualTo(JobAccessors.TRACKING);
        assertThat(patches.get(1).path("metadata").path("ownerReferences")).hasSize(1);
    }

    @Test
    void aJobThatWaitsForItsDeletionMakesNoPodsAndHoldsNone() {
        jobs.add(job().editMetadata()
                .withDeletionTimestamp(NOON.toString())
                .addToFinalizers("example.org/archive")
                .endMetadata()
                .editSpec()
                .withActiveDeadlineSeconds(100L)
                .endSpec()
                .build());
        pods.add(running("a"));
        pods.add(PodFixtures.terminating(running("b")));

        assertThat(controller.reconcile(COUNT)).isEqualTo(Result.after(Duration.ofSeconds(40)));

        assertThat(writesTo("/pods")).isEmpty();
        assertThat(writesTo("/pods/a")).containsExactly("PATCH");
        assertThat(lastStatus().getActive()).isEqualTo(1);
        assertThat(lastStatus().getFailed()).as("it goes with its Job").isZero();
        assertThat(lastStatus().getConditions()).isEmpty();
    }

    @Test
    void whoHasEndedCountsEvenIfNoOtherPodMayBeMade() {
        jobs.add(job().build());
        pods.add(PodFixtures.inPhase(running("a"), "Succeeded"));
        api.refuse("/pods");

        assertThatThrownBy(() -> controller.reconcile(COUNT)).isInstanceOf(KubernetesClientException.class);

        assertThat(lastStatus().getSucceeded()).isEqualTo(1);
        assertThat(lastStatus().getActive()).isZero();
        assertThat(metrics.scrape())
                .contains(
                        "job_controller_job_pods_finished_total{completion_mode=\"NonIndexed\",result=\"succeeded\"} 1.0",
                        "job_controller_job_syncs_total{action=\"pods_created\",completion_mode=\"NonIndexed\",result=\"error\"} 1.0");
    }

    @Test
    void a_counted_pod_is_not_counted_again_if_the_cache_catches_up_during_a_sync() {
        jobs.add(job().editStatus().withSucceeded(1).endStatus().build());
        pods.add(PodFixtures.inPhase(running("a"), "Succeeded"));
        released.add(pods.get(0).getMetadata().getUid());
        afterListing = released::clear;

        controller.reconcile(COUNT);

        assertThat(lastStatus().getSucceeded()).isEqualTo(1);
        assertThat(lastStatus().getUncountedTerminatedPods().getSucceeded()).isEmpty();
    }

    @Test
    void aJobThatIsDoneAdoptsNobody() {
        jobs.add(job().editStatus()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
        pods.add(PodFixtures.inPhase(PodFixtures.pod("a"), "Running"));

        controller.reconcile(COUNT);

        assertThat(api.writes()).isEmpty();
    }

    @Test
    void podsThatNobodyCountsAnyMoreAreLetGoAndThoseOfOthersAreNot() {
        jobs.add(job().build());
        Pod forgotten = running("a");
        jobs.clear();
        Pod foreign = running("b", PodFixtures.pod("train"));
        pods.addAll(List.of(forgotten, foreign));
        OrphanPodFinalizerController sweep =
                new OrphanPodFinalizerController(new FakeCache<>(pods), new FakeCache<>(jobs), client);

        sweep.reconcile(ObjectName.of(forgotten));
        sweep.reconcile(ObjectName.of(foreign));

        assertThat(api.writes())
                .extracting(StubApiServer.Write::path)
                .containsExactly("/api/v1/namespaces/shop/pods/a");
    }

    @Test
    void whatOthersManageIsLeftAlone() {
        jobs.add(job().editSpec().withManagedBy("example.org/queue").endSpec().build());
        pods.add(running("a"));

        controller.reconcile(COUNT);

        assertThat(api.writes()).isEmpty();
    }
}
