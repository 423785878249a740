package org.nakhoda.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.autoscaling.FakeCache;
import org.nakhoda.controllers.autoscaling.StubApiServer;
import org.nakhoda.controllers.pod.PodFixtures;
import org.nakhoda.controllers.scale.ScaleClient;
import tools.jackson.databind.JsonNode;

class DisruptionControllerTest {
    private static final ObjectName WEB = new ObjectName("shop", "web");
    private static final String SHIPS = "/apis/example.org/v1/namespaces/shop/ships/";

    private final StubApiServer api = new StubApiServer();
    private final KubernetesClient client = api.client();
    private final List<PodDisruptionBudget> budgets = new ArrayList<>();
    private final List<Pod> pods = new ArrayList<>();
    private Instant now = NOON;
    private final DisruptionController controller = new DisruptionController(
            new FakeCache<>(budgets),
            new FakeCache<>(pods),
            new ExpectedPodCount(new FakeCache<>(List.of()), new FakeCache<>(List.of()), new ScaleClient(client)),
            client,
            new EventRecorder(client, "controllermanager", "", Runnable::run, () -> now),
            () -> now);

    private static PodDisruptionBudgetBuilder half() {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .withResourceVersion("7")
                .withGeneration(2L)
                .endMetadata()
                .withNewSpec()
                .withMinAvailable(new IntOrString("50%"))
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .endSpec();
    }

    private static Pod ownedBy(String kind, String version, String name, Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(version)
                        .withKind(kind)
                        .withName(name)
                        .withUid("uid-" + name)
                        .withController(true)
                        .build())
                .endMetadata()
                .build();
    }

    private void ship(String name, String uid, int replicas) {
        api.serve(
                "/apis/example.org/v1",
                "{\"resources\":[{\"name\":\"ships\",\"kind\":\"Ship\"},{\"name\":\"ships/scale\",\"kind\":\"Scale\"}]}");
        api.serve(
                SHIPS + name + "/scale",
                "{\"metadata\":{\"uid\":\"" + uid + "\"},\"spec\":{\"replicas\":" + replicas + "}}");
    }

    private PodDisruptionBudgetStatus lastStatus() {
        List<JsonNode> written = api.writesTo("/poddisruptionbudgets/web/status");
        assertThat(written).isNotEmpty();
        return client.getKubernetesSerialization()
                .unmarshal(written.get(written.size() - 1).toString(), PodDisruptionBudget.class)
                .getStatus();
    }

    private List<String> events() {
        return api.writesTo("/events").stream()
                .map(event -> event.path("reason").asString() + ": "
                        + event.path("message").asString())
                .toList();
    }

    @Test
    void aShareIsOfWhatAllControllersOfThePodsWant() {
        budgets.add(half().build());
        ship("one", "uid-one", 3);
        ship("two", "uid-two", 4);
        pods.add(ownedBy("Ship", "example.org/v1", "one", PodFixtures.readyPod("a", "node", NOON)));
        pods.add(ownedBy("Ship", "example.org/v1", "two", PodFixtures.readyPod("b", "node", NOON)));
        pods.add(PodFixtures.readyPod("c", "node", NOON));

        controller.reconcile(WEB);

        assertThat(lastStatus().getExpectedPods()).isEqualTo(7);
        assertThat(lastStatus().getDesiredHealthy()).isEqualTo(4);
        assertThat(events())
                .singleElement()
                .asString()
                .startsWith("UnmanagedPods: Pods selected by this"
                        + " PodDisruptionBudget (selector: &LabelSelector{MatchLabels:map[string]string{app: web,},"
                        + "MatchExpressions:[]LabelSelectorRequirement{},}) were found to be unmanaged.");
    }

    @Test
    void podsOfWhichNobodyKnowsHowManyThereAreToBeMayNotGo() {
        budgets.add(half().withNewStatus()
                .withObservedGeneration(1L)
                .withDisruptionsAllowed(1)
                .endStatus()
                .build());
        ship("one", "uid-of-its-successor", 3);
        pods.add(ownedBy("Ship", "example.org/v1", "one", PodFixtures.readyPod("a", "node", NOON)));

        controller.reconcile(WEB);

        assertThat(lastStatus().getDisruptionsAllowed()).isZero();
        assertThat(lastStatus().getObservedGeneration()).isEqualTo(1);
        assertThat(lastStatus().getConditions()).singleElement().satisfies(condition -> {
            assertThat(condition.getReason()).isEqualTo("SyncFailed");
            assertThat(condition.getMessage()).isEqualTo("found no controllers for pod \"a\"");
        });

        api.serve("/apis/batch/v1", "{\"resources\":[{\"name\":\"jobs\",\"kind\":\"Job\"}]}");
        pods.set(0, ownedBy("Job", "batch/v1", "count", PodFixtures.readyPod("a", "node", NOON)));
        controller.reconcile(WEB);
        assertThat(events())
                .contains("CalculateExpectedPodCountFailed: Failed to calculate the number of expected pods:"
                        + " jobs.batch does not implement the scale subresource");
    }

    @Test
    void aPodThatStaysAfterItsEvictionIsTold() {
        budgets.add(half().editSpec()
                .withMinAvailable(new IntOrString(0))
                .endSpec()
                .withNewStatus()
                .withDisruptedPods(Map.of("a", NOON.toString()))
                .endStatus()
                .build());
        pods.add(PodFixtures.readyPod("a", "node", NOON));
        now = NOON.plusSeconds(121);

        controller.reconcile(WEB);

        assertThat(events())
                .containsExactly("NotDeleted: Pod was expected by PDB shop/web to be deleted but it wasn't");
    }

    @Test
    void aPodWithTwoBudgetsIsToldOnce() {
        budgets.add(
                half().editSpec().withMinAvailable(new IntOrString(1)).endSpec().build());
        budgets.add(new PodDisruptionBudgetBuilder(budgets.get(0))
                .editMetadata()
                .withName("all")
                .endMetadata()
                .build());
        pods.add(PodFixtures.readyPod("a", "node", NOON));

        for (int i = 0; i < 2; i++) {
            budgets.forEach(budget -> controller.reconcile(ObjectName.of(budget)));
        }

        assertThat(events())
                .containsExactly("MultiplePodDisruptionBudgets: Pod \"shop\"/\"a\" matches multiple"
                        + " PodDisruptionBudgets.  Chose \"all\" arbitrarily.");
        assertThat(api.writes()).noneMatch(write -> write.path().contains("/events/"));
    }

    @Test
    void aBudgetWithoutPodsSaysSo() {
        budgets.add(half().build());

        controller.reconcile(WEB);

        assertThat(events()).containsExactly("NoPods: No matching pods found");
    }

    @Test
    void aPodThatIsSparedIsNotCalledDisruptedForEver() {
        pods.add(new PodBuilder(PodFixtures.readyPod("a", "node", NOON))
                .editStatus()
                .addNewCondition()
                .withType("DisruptionTarget")
                .withStatus("True")
                .withReason("PreemptionByScheduler")
                .withLastTransitionTime(NOON.toString())
                .endCondition()
                .endStatus()
                .build());
        StaleDisruptionConditionController spared =
                new StaleDisruptionConditionController(new FakeCache<>(pods), client, () -> now);

        assertThat(spared.reconcile(new ObjectName("shop", "a"))).isEqualTo(Result.after(Duration.ofMinutes(2)));
        assertThat(api.writes()).isEmpty();
        now = NOON.plusSeconds(120);
        spared.reconcile(new ObjectName("shop", "a"));
        JsonNode condition = api.writesTo("/pods/a/status")
                .get(0)
                .path("status")
                .path("conditions")
                .path(0);
        assertThat(condition.path("status").asString()).isEqualTo("False");
    }
}
