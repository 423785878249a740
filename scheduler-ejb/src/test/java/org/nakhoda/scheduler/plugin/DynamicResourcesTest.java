package org.nakhoda.scheduler.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.device.BindingConditionWaiter;
import org.nakhoda.scheduler.device.DeviceCache;

class DynamicResourcesTest {
    private static final String ANY = "{name: gpu, exactly: {deviceClassName: gpu, %s}}";
    private static final String ATTACHED = "bindingConditions: [Attached], bindingFailureConditions: [Broken]";

    private final SchedulerTestHarness stage =
            new SchedulerTestHarness().node("n1").node("n2").put(DeviceClass.class, """
            metadata: {name: gpu}
            spec:
              selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]
              config: [{opaque: {driver: gpu.example.com, parameters: {sharing: none}}}]""");

    private SchedulerTestHarness slice(String node, String devices) {
        return slice(
                node,
                "nodeName: " + node + ", pool: {name: " + node + ", generation: 1, resourceSliceCount: 1}",
                devices);
    }

    private SchedulerTestHarness slice(String name, String spec, String devices) {
        return stage.put(
                ResourceSlice.class,
                "{metadata: {name: %s}, spec: {driver: gpu.example.com, %s, devices: [%s]}}"
                        .formatted(name, spec, devices));
    }

    private static String using(String claim) {
        return spec("resourceClaims: [{name: c, resourceClaimName: " + claim + "}]");
    }

    /** With a pod of the same name. */
    private SchedulerTestHarness claim(String name, String requests, String more) {
        return stage.put(
                        ResourceClaim.class,
                        "{metadata: {name: %s, namespace: default}, spec: {devices: {requests: [%s], %s}}}"
                                .formatted(name, requests, more))
                .pod(name, using(name));
    }

    private SchedulerTestHarness claim(String name, String exactly) {
        return claim(name, ANY.formatted(exactly), "");
    }

    private AllocationResult allocation(String claim) {
        return DeviceCache.allocation(
                stage.devices.claim(new ObjectName("default", claim)).orElseThrow());
    }

    private Stream<String> devices(String claim) {
        return allocation(claim).getDevices().getResults().stream()
                .map(one -> one.getRequest() + "=" + one.getDevice());
    }

    private static String selected(String expression) {
        return "selectors: [{cel: {expression: \"" + expression + "\"}}]";
    }

    @Test
    void a_pod_waits_for_a_device_gets_it_for_itself_and_shares_it_by_its_claim_alone() {
        assertThat(claim("first", "").why("first"))
                .contains(" 2 cannot allocate all claims. still not schedulable, preemption:");

        slice("n2", "{name: d0}");
        claim("second", "").pod("sharing", using("first"));

        assertThat(Stream.of("first", "second", "sharing").map(stage::where)).containsExactly("n2", null, "n2");
        assertThat(devices("first")).containsExactly("gpu=d0");
        assertThat(allocation("first")
                        .getNodeSelector()
                        .getNodeSelectorTerms()
                        .get(0)
                        .getMatchFields()
                        .get(0)
                        .getValues())
                .containsExactly("n2");
        assertThat(allocation("first").getDevices().getConfig())
                .singleElement()
                .extracting("source")
                .isEqualTo("FromClass");

        stage.delete("first")
                .delete("sharing")
                .put(ResourceClaim.class, "{metadata: {name: first, namespace: default}, spec: {}}");
        assertThat(stage.where("second")).isEqualTo("n2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "device.attributes['gpu.example.com'].model == 'large'",
                "device.attributes['gpu.example.com'].cores > 8",
                "device.capacity['gpu.example.com'].memory.compareTo(quantity('40Gi')) >= 0",
                "device.attributes['gpu.example.com'].firmware.isGreaterThan(semver('1.9.0'))",
                "has(device.attributes['other.example.com'].fast)",
                "cel.bind(own, device.attributes['gpu.example.com'], own.cores == 16)"
            })
    void expressions_select_by_attributes_and_capacity(String expression) {
        slice("n1", """
                {name: small, attributes: {model: {string: small}, cores: {int: 4}, firmware: {version: 1.9.0}}, capacity: {memory: {value: 8Gi}}},
                {name: large, capacity: {memory: {value: 80Gi}},
                 attributes: {model: {string: large}, cores: {int: 16}, firmware: {version: 1.10.0}, other.example.com/fast: {bool: true}}}""");

        assertThat(claim("c", selected(expression)).where("c"))
                .as(() -> stage.why("c"))
                .isEqualTo("n1");
        assertThat(devices("c")).containsExactly("gpu=large");
    }

    @Test
    void what_is_wrong_with_a_claim_is_said() {
        slice("n1", "{name: d0}");

        claim("broken", selected("device.attributes['gpu.example.com'].none == 1"));
        claim("classless", "{name: gpu, exactly: {deviceClassName: none}}", "").pod("early", using("none"));
        stage.pod("templated", spec("resourceClaims: [{name: c, resourceClaimTemplateName: t}]"));

        assertThat(stage.why("broken")).contains("1 CEL runtime error: no such key: none");
        assertThat(stage.why("classless"))
                .startsWith("0/2 nodes are available: request gpu: device class none does not exist.");
        assertThat(stage.why("early")).contains("could not find ResourceClaim \"default/none\"");
        assertThat(stage.why("templated")).contains("ResourceClaim not created yet");
    }

    @Test
    void a_claim_that_is_made_of_a_template_counts_once_the_pod_names_it() {
        String templated = spec("resourceClaims: [{name: c, resourceClaimTemplateName: t}]");
        slice("n2", "{name: d0}").pod("p", templated).put(ResourceClaim.class, """
                metadata: {name: p-c, namespace: default, ownerReferences: [{uid: uid-p, controller: true}]}
                spec: {devices: {requests: [%s]}}""".formatted(ANY.formatted("")));

        assertThat(stage.pod("p", templated, "status: {resourceClaimStatuses: [{name: c, resourceClaimName: p-c}]}")
                        .where("p"))
                .isEqualTo("n2");
    }

    @Test
    void constraints_ask_for_the_same_attribute_or_for_different_ones() {
        slice(
                "n1",
                "{name: a, attributes: {numa: {int: 0}}}, {name: b, attributes: {numa: {int: 1}}}, {name: c, attributes: {numa: {int: 1}}}, {name: d, attributes: {numa: {int: 0}}}, {name: e, attributes: {numa: {int: 1}}}, {name: f, attributes: {numa: {int: 0}}}");
        claim("one", "");

        claim("distinct", ANY.formatted("count: 2"), "constraints: [{distinctAttribute: gpu.example.com/numa}]");
        claim("same", ANY.formatted("count: 3"), "constraints: [{matchAttribute: gpu.example.com/numa}]");
        claim(
                "pair",
                ANY.formatted("") + ", {name: picky, exactly: {deviceClassName: gpu, "
                        + selected("device.attributes['gpu.example.com'].numa == 0") + "}}",
                "");

        assertThat(devices("distinct")).containsExactly("gpu=b", "gpu=d");
        assertThat(stage.where("same")).isNull();
        assertThat(devices("pair")).containsExactly("gpu=c", "picky=f");
    }

    @Test
    void a_request_gives_up_the_device_that_a_later_one_needs() {
        slice("n1", "{name: rare, attributes: {rare: {bool: true}}}, {name: plain}");

        claim(
                "c",
                ANY.formatted("") + ", {name: picky, exactly: {deviceClassName: gpu, "
                        + selected("has(device.attributes['gpu.example.com'].rare)") + "}}",
                "");

        assertThat(devices("c")).containsExactly("gpu=plain", "picky=rare");
    }

    @Test
    void the_node_wins_that_has_the_earlier_alternative() {
        slice("n1", "{name: d0}");
        slice("n2", "{name: d0}, {name: d1}");
        String either =
                "{name: gpu, firstAvailable: [{name: two, deviceClassName: gpu, count: 2}, {name: one, deviceClassName: gpu}]}";

        claim("first", either, "");
        claim("second", either, "");

        assertThat(stage.scores("first", "DynamicResources")).isEqualTo(Map.of("n1", 174L, "n2", 200L));
        assertThat(devices("first")).containsExactly("gpu/two=d0", "gpu/two=d1");
        assertThat(devices("second")).containsExactly("gpu/one=d0");
    }

    @Test
    void all_devices_are_had_only_while_none_is_taken_but_an_administrator_takes_none_away() {
        slice("n1", "{name: d0}, {name: d1}");

        claim("admin", "allocationMode: All, adminAccess: true");
        claim("one", "");
        claim("all", "allocationMode: All");

        assertThat(devices("admin")).containsExactly("gpu=d0", "gpu=d1");
        assertThat(devices("one")).containsExactly("gpu=d0");
        assertThat(stage.where("all")).isNull();
    }

    @Test
    void a_taint_rule_keeps_claims_off_the_devices_that_it_selects() {
        slice("n1", "{name: d0}, {name: d1}");
        stage.put(DeviceTaintRule.class, "{metadata: {name: none}, spec: {taint: {key: hot, effect: NoSchedule}}}");
        stage.put(
                DeviceTaintRule.class,
                "{metadata: {name: one}, spec: {deviceSelector: {pool: n1, device: d0}, taint: {key: hot, effect: NoSchedule}}}");

        assertThat(claim("first", "").where("first")).isEqualTo("n1");
        assertThat(devices("first")).containsExactly("gpu=d1");
        assertThat(claim("second", "").where("second")).isNull();
    }

    @Test
    void a_tainted_device_goes_to_who_tolerates_it() {
        slice("n1", "{name: d0, taints: [{key: hot, effect: NoSchedule}]}");

        assertThat(claim("plain", "").where("plain")).isNull();
        assertThat(claim("tolerant", "tolerations: [{key: hot, operator: Exists}]")
                        .where("tolerant"))
                .isEqualTo("n1");
    }

    @Test
    void parts_of_one_card_share_its_counters_and_a_pool_counts_when_its_newest_slices_are_all_there() {
        String pool = "nodeName: n1, pool: {name: p, generation: %d, resourceSliceCount: %d}";
        String part = "{name: %s, consumesCounters: [{counterSet: card, counters: {memory: {value: %s}}}]}";
        slice(
                "parts",
                pool.formatted(2, 2),
                String.join(
                        ", ",
                        part.formatted("half", "4Gi"),
                        part.formatted("whole", "8Gi"),
                        part.formatted("rest", "4Gi")));
        slice("outdated", pool.formatted(1, 1), "{name: gone}");
        assertThat(claim("a", "").where("a")).isNull();

        slice(
                "counters",
                pool.formatted(2, 2) + ", sharedCounters: [{name: card, counters: {memory: {value: 8Gi}}}]",
                "");
        claim("b", "");

        assertThat(Stream.concat(devices("a"), devices("b"))).containsExactly("gpu=half", "gpu=rest");
        assertThat(claim("c", "").where("c")).isNull();
    }

    @Test
    void a_claim_that_nobody_uses_gives_up_devices_that_its_pod_cannot_reach() {
        slice("n2", "{name: d0}").put(ResourceClaim.class, """
                metadata: {name: c, namespace: default}
                spec: {devices: {requests: [%s]}}
                status: {allocation: {nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [gone]}]}]}}}
                """.formatted(ANY.formatted("")));

        assertThat(stage.pod("p", using("c")).where("p")).isEqualTo("n2");
    }

    private Stream<String> consumed(String claim) {
        return allocation(claim).getDevices().getResults().stream()
                .map(one -> one.getConsumedCapacity().get("bandwidth").toString());
    }

    @Test
    void a_device_that_allows_it_is_shared_until_its_capacity_is_used_up() {
        slice("n1", "{name: nic, allowMultipleAllocations: true, capacity: {bandwidth: {value: 10G}}}");

        claim("six", "capacity: {requests: {bandwidth: 6G}}");
        claim("five", "capacity: {requests: {bandwidth: 5G}}");
        claim("whole", "");
        claim(
                "twice",
                ANY.formatted("capacity: {requests: {bandwidth: 1G}}")
                        + ", {name: more, exactly: {deviceClassName: gpu, capacity: {requests: {bandwidth: 3G}}}}",
                "");

        assertThat(Stream.of("six", "five", "whole", "twice").map(stage::where))
                .containsExactly("n1", null, null, "n1");
        assertThat(consumed("twice")).containsExactly("1G", "3G");
        assertThat(allocation("twice").getDevices().getResults())
                .extracting("shareID")
                .doesNotContainNull()
                .doesNotHaveDuplicates();

        stage.delete("six").put(ResourceClaim.class, "{metadata: {name: six, namespace: default}, spec: {}}");
        assertThat(Stream.of("five", "whole").map(stage::where)).containsExactly("n1", null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default: 2G, validRange: {min: 2G, step: 3G, max: 8G} |    | 2G
            default: 2G, validRange: {min: 2G, step: 3G, max: 8G} | 1G | 2G
            default: 2G, validRange: {min: 2G, step: 3G, max: 8G} | 3G | 5G
            default: 2G, validRange: {min: 2G, step: 3G, max: 8G} | 9G |
            default: 2G, validRange: {min: 2G}                    | 3G | 3G
            default: 1G, validValues: [1G, 4G]                    | 2G | 4G
            default: 1G, validValues: [1G, 4G]                    | 5G |
            """)
    void a_share_is_the_next_amount_that_the_drivers_policy_allows(String policy, String asked, String taken) {
        slice(
                "n1",
                "{name: nic, allowMultipleAllocations: true, capacity: {bandwidth: {value: 20G, requestPolicy: {"
                        + policy + "}}}}");

        claim("c", asked == null ? "" : "capacity: {requests: {bandwidth: " + asked + "}}");

        assertThat(stage.where("c") == null ? null : consumed("c").findFirst().orElseThrow())
                .isEqualTo(taken);
    }

    @Test
    void a_pod_keeps_its_place_until_its_device_is_attached_and_one_that_is_there_comes_first() {
        slice("n1", "{name: far, " + ATTACHED + "}, {name: near}");
        claim("first", "");

        claim("second", "");
        claim("third", "");

        assertThat(devices("first")).containsExactly("gpu=near");
        assertThat(stage.where("second")).isNull();
        assertThat(stage.nominations.get("second")).contains("n1");
        assertThat(stage.why("third")).contains("2 cannot allocate all claims");
        assertThat(stage.setCondition("second", "Other").where("second")).isNull();
        assertThat(stage.setCondition("second", "Attached").where("second")).isEqualTo("n1");
    }

    @Test
    void a_claim_whose_device_cannot_be_attached_gets_another() {
        slice("n1", "{name: far, " + ATTACHED + "}");
        claim("c", "");

        assertThat(stage.setCondition("c", "Broken").why("c"))
                .contains("device binding failed: claim=c, reason=Told, message=\"by the story\"");

        slice("n1", "{name: far, " + ATTACHED + "}, {name: near}");
        stage.now = stage.now.plusSeconds(10);
        assertThat(stage.settle().where("c")).isEqualTo("n1");
        assertThat(devices("c")).containsExactly("gpu=near");
    }

    @Test
    void a_device_is_not_waited_for_for_ever() {
        slice("n1", "{name: far, " + ATTACHED + "}");
        claim("c", "");
        ObjectName name = new ObjectName("default", "c");
        BindingConditionWaiter preparations = stage.devices.preparations();

        assertThatThrownBy(preparations.ready(name, Duration.ofMillis(1))::join)
                .hasMessageContaining("device binding timeout");

        assertThat(preparations.inVain(stage.devices.claim(name).orElseThrow())).isTrue();
        stage.setCondition("c", "Attached");
        assertThat(preparations.inVain(stage.devices.claim(name).orElseThrow())).isFalse();
    }

    private void serve(String resource) {
        stage.put(
                DeviceClass.class,
                "{metadata: {name: cards, creationTimestamp: '2026-01-01T00:00:00Z'}, spec: {extendedResourceName: "
                        + resource + "}}");
    }

    private PodExtendedResourceClaimStatus extended(String pod) {
        return stage.pods.get(pod).getStatus().getExtendedResourceClaimStatus();
    }

    @Test
    void an_extended_resource_is_the_nodes_own_where_it_has_it_and_a_class_of_devices_elsewhere() {
        stage.node("n1", "status: {allocatable: {example.com/gpu: 1}}");
        slice("n1", "{name: unused}");
        slice("n2", "{name: d0}, {name: d1}");
        stage.pod("plugged", requests("example.com/gpu: 1")).pod("served", requests("cpu: 1, example.com/gpu: 2"));
        assertThat(stage.why("served")).contains("2 Insufficient example.com/gpu");

        serve("example.com/gpu");
        stage.pod("late", requests("example.com/gpu: 1"))
                .pod("named", requests("deviceclass.resource.kubernetes.io/gpu: 1"));

        assertThat(Stream.of("plugged", "served", "named").map(stage::where)).containsExactly("n1", "n2", "n1");
        assertThat(extended("plugged")).isNull();
        assertThat(devices(extended("served").getResourceClaimName()))
                .containsExactly("container-0-request-1=d0", "container-0-request-1=d1");
        assertThat(stage.why("late")).contains("1 Insufficient example.com/gpu, 1 cannot allocate all claims");
    }

    @Test
    void init_containers_borrow_the_devices_of_those_that_start_later() {
        serve("example.com/gpu");
        slice("n1", "{name: d0}, {name: d1}, {name: d2}, {name: d3}");
        String container = "{name: %s, image: app, resources: {requests: {example.com/gpu: %d}}, %s}";

        stage.pod(
                "p",
                spec("initContainers: [%s, %s, %s], containers: [%s]"
                        .formatted(
                                container.formatted("small", 1, ""),
                                container.formatted("sidecar", 1, "restartPolicy: Always"),
                                container.formatted("large", 3, ""),
                                container.formatted("main", 1, ""))));

        assertThat(stage.where("p")).isEqualTo("n1");
        assertThat(extended("p").getRequestMappings())
                .map(use -> use.getContainerName() + "=" + use.getRequestName())
                .containsExactly(
                        "small=container-1-request-0",
                        "sidecar=container-1-request-0",
                        "large=container-3-request-0",
                        "large=container-2-request-0",
                        "main=container-3-request-0");
        assertThat(devices(extended("p").getResourceClaimName())).hasSize(4);
    }
}
