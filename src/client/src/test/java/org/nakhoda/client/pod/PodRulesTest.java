package org.nakhoda.client.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.api.quota.QuotaEvaluators;
import org.nakhoda.api.quota.RelatedObjects;
import org.nakhoda.client.connect.ClientSerialization;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The cases of {@code cases.yaml}: a pod asks for the same, whoever reads it. */
class PodRulesTest {
    @TestFactory
    Stream<DynamicTest> everyReaderSeesThePodAskForTheSame() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (JsonNode expected : cases()) {
            ObjectNode pod = Json.object();
            pod.put("apiVersion", "v1").put("kind", "Pod");
            pod.set("spec", expected.path("spec"));
            if (expected.has("status")) {
                pod.set("status", expected.path("status"));
            }
            String name = expected.path("name").asString();
            tests.add(
                    DynamicTest.dynamicTest(name + ", as JSON", () -> holds(EffectivePodResources.of(pod), expected)));
            tests.add(DynamicTest.dynamicTest(
                    name + ", typed", () -> holds(PodResourceRequirements.of(typed(pod)), expected)));
            tests.add(DynamicTest.dynamicTest(name + ", against a quota", () -> isCharged(pod, expected)));
        }
        return tests.stream();
    }

    private static JsonNode cases() throws IOException {
        try (InputStream file = PodRulesTest.class.getResourceAsStream("cases.yaml")) {
            return Yaml.parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static Pod typed(JsonNode pod) {
        return ClientSerialization.reader(Pod.class).apply(Json.bytes(pod));
    }

    private static void holds(EffectivePodResources pod, JsonNode expected) {
        ResourceList limits = ResourceList.of(expected.path("limits"));
        Set<String> bounded = new TreeSet<>();
        expected.path("bounded").forEach(resource -> bounded.add(resource.asString()));

        assertThat(pod.requests()).isEqualTo(ResourceList.of(expected.path("requests")));
        assertThat(pod.limits()).isEqualTo(limits);
        assertThat(limits.only(pod::bounded).names()).isEqualTo(bounded);
        assertThat(pod.qosClass().text()).isEqualTo(expected.path("qos").asString());
    }

    private static void isCharged(JsonNode pod, JsonNode expected) {
        ResourceList usage = QuotaEvaluators.of(GroupResource.core("pods"), RelatedObjects.NONE)
                .usage(pod, Instant.EPOCH);

        for (String list : List.of("requests", "limits")) {
            ResourceList amounts = ResourceList.of(expected.path(list));
            for (String resource : List.of("cpu", "memory", "ephemeral-storage")) {
                assertThat(usage.has(list + "." + resource)).isEqualTo(amounts.has(resource));
                assertThat(usage.get(list + "." + resource)).isEqualTo(amounts.get(resource));
            }
        }
    }

    @Test
    void aContainerThatDoesNotSayWhatItNeedsCountsForWhatIsAssumed() {
        PodSpec spec = new PodSpecBuilder()
                .addNewContainer()
                .withName("silent")
                .endContainer()
                .addNewContainer()
                .withName("modest")
                .withNewResources()
                .withRequests(Map.of("cpu", new io.fabric8.kubernetes.api.model.Quantity("0")))
                .endResources()
                .endContainer()
                .build();
        ResourceList assumed = ResourceList.of(Map.of("cpu", Quantity.ofMilli(100), "memory", Quantity.ofBytes(1024)));

        assertThat(PodResourceRequirements.of(spec).requests(assumed))
                .isEqualTo(ResourceList.of(Map.of("cpu", Quantity.ofMilli(100), "memory", Quantity.ofBytes(2048))));
    }

    @Test
    void portsOfTheNodeAreTakenByWhatRunsAllTheTime() {
        PodSpec spec = typed(Yaml.parse("""
                        {apiVersion: v1, kind: Pod, spec: {
                          initContainers: [
                            {name: i, ports: [{containerPort: 1, hostPort: 1}]},
                            {name: s, restartPolicy: Always, ports: [{containerPort: 2, hostPort: 2, protocol: UDP}]}],
                          containers: [{name: a, ports: [{containerPort: 3}, {containerPort: 4, hostPort: 4, hostIP: 10.0.0.1}]}]}}
                        """)).getSpec();
        HostPort everywhere = new HostPort("0.0.0.0", "TCP", 4);
        HostPort elsewhere = new HostPort("10.0.0.2", "TCP", 4);

        assertThat(HostPort.of(spec))
                .containsExactlyInAnyOrder(new HostPort("0.0.0.0", "UDP", 2), new HostPort("10.0.0.1", "TCP", 4))
                .anyMatch(everywhere::conflictsWith)
                .noneMatch(elsewhere::conflictsWith);
    }
}
