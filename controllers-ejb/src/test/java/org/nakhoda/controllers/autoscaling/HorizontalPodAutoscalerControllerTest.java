package org.nakhoda.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.Result;
import tools.jackson.databind.JsonNode;

class HorizontalPodAutoscalerControllerTest {
    private static final String SCALE = "/apis/apps/v1/namespaces/shop/deployments/web/scale";
    private static final String PODS = "/apis/metrics.k8s.io/v1beta1/namespaces/shop/pods";
    private static final String QUEUE = "/apis/external.metrics.k8s.io/v1beta1/namespaces/shop/queue%2Flength";
    private static final ObjectName WEB = new ObjectName("shop", "web");
    private static final MetricSpec HALF_A_CPU = new MetricSpecBuilder()
            .withType("Resource")
            .withNewResource()
            .withName("cpu")
            .withNewTarget()
            .withType("Utilization")
            .withAverageUtilization(50)
            .endTarget()
            .endResource()
            .build();

    private final StubApiServer api = new StubApiServer();
    private final KubernetesClient client = api.client();
    private final List<HorizontalPodAutoscaler> autoscalers = new ArrayList<>();
    private final List<Pod> pods = List.of(pod("a"), pod("b"));
    private Instant now = NOON;
    private final HorizontalPodAutoscalerController controller = new HorizontalPodAutoscalerController(
            new FakeCache<>(autoscalers),
            new FakeCache<>(pods),
            client,
            new EventRecorder(client, "horizontal-pod-autoscaler", "", Runnable::run, () -> now),
            () -> now);

    private static HorizontalPodAutoscaler autoscaler(String name, MetricSpec... metrics) {
        return new HorizontalPodAutoscalerBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withUid("uid-" + name)
                .withResourceVersion("7")
                .endMetadata()
                .withNewSpec()
                .withMinReplicas(1)
                .withMaxReplicas(10)
                .withNewScaleTargetRef("apps/v1", "Deployment", "web")
                .withMetrics(metrics)
                .endSpec()
                .build();
    }

    private void deployment(int replicas) {
        api.serve("/apis/apps/v1", "{\"resources\":[{\"name\":\"deployments\",\"kind\":\"Deployment\"}]}");
        api.serve(
                SCALE,
                "{\"kind\":\"Scale\",\"apiVersion\":\"autoscaling/v1\",\"metadata\":{\"name\":\"web\",\"uid\":\"u\","
                        + "\"resourceVersion\":\"5\"},\"spec\":{\"replicas\":" + replicas
                        + "},\"status\":{\"replicas\":" + replicas + ",\"selector\":\"app=web\"}}");
    }

    private void usage(String cpu) {
        String item = "{\"metadata\":{\"name\":\"%s\"},\"timestamp\":\"2026-11-22T11:59:50Z\",\"window\":\"15.1s\","
                + "\"containers\":[{\"name\":\"app\",\"usage\":{\"cpu\":\"" + cpu + "\"}}]}";
        api.serve(PODS, "{\"items\":[" + item.formatted("a") + "," + item.formatted("b") + "]}");
    }

    private HorizontalPodAutoscalerStatus lastStatus(String name) {
        List<JsonNode> written = api.writesTo("/horizontalpodautoscalers/" + name + "/status");
        assertThat(written).isNotEmpty();
        return client.getKubernetesSerialization()
                .unmarshal(written.get(written.size() - 1).toString(), HorizontalPodAutoscaler.class)
                .getStatus();
    }

    private static List<String> conditions(HorizontalPodAutoscalerStatus status) {
        return status.getConditions().stream()
                .map(condition -> condition.getType() + "=" + condition.getStatus() + " " + condition.getReason())
                .toList();
    }

    private List<String> events() {
        return api.writesTo("/events").stream()
                .map(event -> event.path("reason").asString() + ": "
                        + event.path("message").asString())
                .toList();
    }

    @Test
    void aBusyDeploymentGrowsAndTheStatusSaysWhy() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(2);
        usage("1");

        assertThat(controller.reconcile(WEB)).isEqualTo(Result.done());

        JsonNode scale = api.writesTo("/scale").get(0);
        assertThat(scale.path("spec").path("replicas").asInt()).isEqualTo(4);
        assertThat(scale.path("metadata").path("uid").asString()).isEqualTo("u");
        assertThat(scale.path("metadata").has("resourceVersion")).isFalse();
        assertThat(events())
                .containsExactly("SuccessfulRescale: New size: 4; reason: cpu resource utilization"
                        + " (percentage of request) above target");
        HorizontalPodAutoscalerStatus status = lastStatus("web");
        assertThat(status.getCurrentReplicas()).isEqualTo(2);
        assertThat(status.getDesiredReplicas()).isEqualTo(4);
        assertThat(status.getLastScaleTime()).isEqualTo("2026-11-22T12:00:00Z");
        assertThat(status.getCurrentMetrics().get(0).getResource().getCurrent().getAverageUtilization())
                .isEqualTo(100);
        assertThat(status.getCurrentMetrics().get(0).getResource().getCurrent().getAverageValue())
                .isEqualTo(new Quantity("1"));
        assertThat(conditions(status))
                .containsExactly(
                        "AbleToScale=True SucceededRescale",
                        "ScalingActive=True ValidMetricFound",
                        "ScalingLimited=False DesiredWithinRange",
                        "ScaledToZero=False NotScaledToZero");
        assertThat(api.reads()).contains(PODS + "?labelSelector=app=web");
    }

    @Test
    void withoutAMetricsServerNothingMovesAndTheStatusIsWrittenOnce() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(2);

        controller.reconcile(WEB);
        HorizontalPodAutoscalerStatus status = lastStatus("web");
        autoscalers.set(
                0,
                new HorizontalPodAutoscalerBuilder(autoscalers.get(0))
                        .withStatus(status)
                        .build());
        now = NOON.plusSeconds(5);
        assertThat(controller.reconcile(WEB)).isEqualTo(Result.after(Duration.ofSeconds(10)));
        now = NOON.plusSeconds(15);
        controller.reconcile(WEB);

        assertThat(conditions(status))
                .containsExactly("AbleToScale=True SucceededGetScale", "ScalingActive=False FailedGetResourceMetric");
        String why = "failed to get cpu utilization: unable to get metrics for resource cpu:"
                + " unable to fetch metrics from resource metrics API: the server could not find the requested resource";
        assertThat(status.getConditions().get(1).getMessage())
                .isEqualTo("the HPA was unable to compute the replica count: " + why);
        assertThat(events())
                .contains(
                        "FailedGetResourceMetric: " + why,
                        "FailedComputeMetricsReplicas: invalid metrics (1 invalid out of 1), first error is:"
                                + " failed to get cpu resource metric value: " + why);
        assertThat(api.writesTo("/web/status")).hasSize(1);
        assertThat(api.writesTo("/scale")).isEmpty();
        assertThat(api.reads()).filteredOn(read -> read.startsWith(PODS)).hasSize(2);
    }

    @Test
    void podsThatHaveNotBeenMeasuredYetAreToldApartFromAMissingServer() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(2);
        api.serve(PODS, "{\"items\":[]}");

        controller.reconcile(WEB);

        assertThat(events())
                .contains("FailedGetResourceMetric: failed to get cpu utilization: unable to get metrics for resource"
                        + " cpu: no metrics returned from resource metrics API");
    }

    @Test
    void twoAutoscalersOfTheSamePodsStopEachOther() {
        autoscalers.add(autoscaler("other", HALF_A_CPU));
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(2);
        usage("500m");

        controller.reconcile(new ObjectName("shop", "other"));
        usage("1");
        controller.reconcile(WEB);
        assertThat(conditions(lastStatus("web"))).contains("ScalingActive=False AmbiguousSelector");
        assertThat(events())
                .contains("FailedComputeMetricsReplicas: pods by selector app=web are controlled by multiple HPAs:"
                        + " [{other shop} {web shop}]");
        assertThat(api.writesTo("/scale")).isEmpty();

        autoscalers.remove(0);
        controller.reconcile(new ObjectName("shop", "other"));
        now = NOON.plusSeconds(15);
        controller.reconcile(WEB);
        assertThat(api.writesTo("/scale")).hasSize(1);
    }

    @Test
    void aDeploymentOfNoReplicasIsLeftAlone() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(0);

        controller.reconcile(WEB);

        assertThat(conditions(lastStatus("web"))).contains("ScalingActive=False ScalingDisabled");
        assertThat(api.writesTo("/scale")).isEmpty();
    }

    @Test
    void anAutoscalerThatHasScaledToZeroScalesUpAgain() {
        MetricSpec queue = new MetricSpecBuilder()
                .withType("External")
                .withNewExternal()
                .withNewMetric()
                .withName("queue/length")
                .endMetric()
                .withNewTarget()
                .withType("Value")
                .withValue(new Quantity("30"))
                .endTarget()
                .endExternal()
                .build();
        autoscalers.add(new HorizontalPodAutoscalerBuilder(autoscaler("web", queue))
                .editSpec()
                .withMinReplicas(0)
                .withNewBehavior()
                .withNewScaleDown()
                .withStabilizationWindowSeconds(0)
                .endScaleDown()
                .endBehavior()
                .endSpec()
                .build());
        deployment(2);
        api.serve(QUEUE, "{\"items\":[{\"value\":\"0\"}]}");
        controller.reconcile(WEB);
        assertThat(lastStatus("web").getDesiredReplicas()).isZero();
        assertThat(conditions(lastStatus("web"))).contains("ScaledToZero=True ScaledToZero");

        autoscalers.set(
                0,
                new HorizontalPodAutoscalerBuilder(autoscalers.get(0))
                        .withStatus(lastStatus("web"))
                        .build());
        deployment(0);
        api.serve(QUEUE, "{\"items\":[{\"value\":\"45\"}]}");
        now = NOON.plusSeconds(60);
        controller.reconcile(WEB);

        assertThat(lastStatus("web").getDesiredReplicas()).isEqualTo(2);
        assertThat(conditions(lastStatus("web"))).contains("ScaledToZero=False NotScaledToZero");
    }

    @Test
    void whatIsBeyondItsLimitsComesBackWithoutMetrics() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(12);

        controller.reconcile(WEB);

        assertThat(api.writesTo("/scale").get(0).path("spec").path("replicas").asInt())
                .isEqualTo(10);
        assertThat(events())
                .containsExactly(
                        "SuccessfulRescale: New size: 10; reason: Current number of replicas above Spec.MaxReplicas");
    }

    @Test
    void aTargetThatIsNotThereIsReported() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));

        controller.reconcile(WEB);

        assertThat(conditions(lastStatus("web"))).containsExactly("AbleToScale=False FailedGetScale");
        assertThat(events()).containsExactly("FailedGetScale: no matches for kind \"Deployment\" in group \"apps\"");
    }

    @Test
    void aTargetThatTakesNoNewSizeIsReportedAndTriedAgain() {
        autoscalers.add(autoscaler("web", HALF_A_CPU));
        deployment(2);
        usage("1");
        api.refuse("/scale");

        controller.reconcile(WEB);

        HorizontalPodAutoscalerStatus status = lastStatus("web");
        assertThat(conditions(status))
                .contains("AbleToScale=False FailedUpdateScale", "ScalingActive=True ValidMetricFound");
        assertThat(status.getLastScaleTime()).isNull();
        assertThat(events())
                .containsExactly("FailedRescale: New size: 4; reason: cpu resource utilization"
                        + " (percentage of request) above target; error: deployments.apps \"web\" not found");

        api.refuse("");
        now = NOON.plusSeconds(15);
        controller.reconcile(WEB);
        assertThat(api.writesTo("/scale")).hasSize(1);
    }

    @Test
    void oneContainerCountsAloneIfTheMetricNamesIt() {
        MetricSpec proxy = new MetricSpecBuilder()
                .withType("ContainerResource")
                .withNewContainerResource()
                .withName("cpu")
                .withContainer("app")
                .withNewTarget()
                .withType("AverageValue")
                .withAverageValue(new Quantity("200m"))
                .endTarget()
                .endContainerResource()
                .build();
        autoscalers.add(autoscaler("web", proxy));
        deployment(2);
        usage("300m");

        controller.reconcile(WEB);

        assertThat(events()).containsExactly("SuccessfulRescale: New size: 3; reason: cpu resource above target");
        assertThat(lastStatus("web")
                        .getCurrentMetrics()
                        .get(0)
                        .getContainerResource()
                        .getCurrent())
                .isEqualTo(new MetricValueStatusBuilder()
                        .withAverageValue(new Quantity("300m"))
                        .build());
    }

    @Test
    void whatPodsAndOtherObjectsSayOfThemselvesCounts() {
        MetricSpec orders = new MetricSpecBuilder()
                .withType("Pods")
                .withNewPods()
                .withNewMetric()
                .withName("orders")
                .endMetric()
                .withNewTarget()
                .withType("AverageValue")
                .withAverageValue(new Quantity("10"))
                .endTarget()
                .endPods()
                .build();
        MetricSpec requests = new MetricSpecBuilder()
                .withType("Object")
                .withNewObject()
                .withNewDescribedObject("networking.k8s.io/v1", "Ingress", "door")
                .withNewMetric()
                .withName("requests")
                .endMetric()
                .withNewTarget()
                .withType("Value")
                .withValue(new Quantity("1k"))
                .endTarget()
                .endObject()
                .build();
        String custom = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/shop/";
        String value = "{\"describedObject\":{\"name\":\"%s\"},\"value\":\"%s\"}";
        autoscalers.add(autoscaler("web", orders, requests));
        deployment(2);
        api.serve("/apis/networking.k8s.io/v1", "{\"resources\":[{\"name\":\"ingresses\",\"kind\":\"Ingress\"}]}");
        api.serve(
                custom + "pods/*/orders",
                "{\"items\":[" + value.formatted("a", "14") + "," + value.formatted("b", "16") + "]}");
        api.serve(
                custom + "ingresses.networking.k8s.io/door/requests",
                "{\"items\":[" + value.formatted("door", "2k") + "]}");

        controller.reconcile(WEB);

        assertThat(events())
                .containsExactly("SuccessfulRescale: New size: 4; reason: Ingress metric requests above target");
        HorizontalPodAutoscalerStatus status = lastStatus("web");
        assertThat(status.getCurrentMetrics().get(0).getPods().getCurrent().getAverageValue())
                .isEqualTo(new Quantity("15"));
        assertThat(status.getCurrentMetrics().get(1).getObject().getCurrent().getValue())
                .isEqualTo(new Quantity("2k"));
    }

    @Test
    void theLengthOfAQueueElsewhereDecides() {
        MetricSpec queue = new MetricSpecBuilder()
                .withType("External")
                .withNewExternal()
                .withNewMetric()
                .withName("queue/length")
                .withNewSelector()
                .addToMatchLabels("topic", "orders")
                .endSelector()
                .endMetric()
                .withNewTarget()
                .withType("AverageValue")
                .withAverageValue(new Quantity("30"))
                .endTarget()
                .endExternal()
                .build();
        autoscalers.add(autoscaler("web", queue));
        deployment(2);
        api.serve(QUEUE, "{\"items\":[{\"value\":\"60\"},{\"value\":\"30500m\"}]}");

        controller.reconcile(WEB);

        assertThat(api.reads()).contains(QUEUE + "?labelSelector=topic=orders");
        assertThat(events())
                .containsExactly("SuccessfulRescale: New size: 4; reason: external metric queue/length("
                        + "&LabelSelector{MatchLabels:map[string]string{topic: orders,},"
                        + "MatchExpressions:[]LabelSelectorRequirement{},}) above target");
        assertThat(api.writesTo("/scale").get(0).path("spec").path("replicas").asInt())
                .isEqualTo(4);
        assertThat(lastStatus("web")
                        .getCurrentMetrics()
                        .get(0)
                        .getExternal()
                        .getCurrent()
                        .getAverageValue())
                .isEqualTo(new Quantity("45250m"));
    }
}
