package org.nakhoda.node.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.registration.PressureCondition;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.stats.PodUsage;
import org.nakhoda.node.stats.ResourceAvailability;

class EvictionTest {
    private static final long MIB = 1 << 20;
    private static final ThresholdBreach MEMORY = new ThresholdBreach(Signal.MEMORY, 100 * MIB, 90 * MIB, false);

    private Instant now = Instant.EPOCH;

    @TempDir
    Path folder;

    private NodePressureConditions pressure(NodeSettings settings) {
        return new NodePressureConditions(folder.resolve("pressure.json"), settings, () -> now);
    }

    private static Pod pod(String name, String resources, String more) {
        String yaml = "{metadata: {name: %s}, spec: {containers: [{name: c, resources: {%s}}], %s}}"
                .formatted(name, resources, more);
        return ClientSerialization.lean().unmarshal(Yaml.parse(yaml).toString(), Pod.class);
    }

    private static PodUsage using(long mebibytes, String name, String request, int priority) {
        Pod pod = pod(name, "requests: {memory: " + request + "}", "priority: " + priority);
        return new PodUsage(
                pod, mebibytes * MIB, Map.of("c", mebibytes * MIB), Map.of(), Map.of(), 0, 0, PodUsage.Layers.NONE, 0);
    }

    @Test
    void those_above_their_request_go_first_by_priority_and_excess_and_critical_ones_never() {
        List<PodUsage> left = new ArrayList<>(List.of(
                using(9000, "critical", "0", 2_000_000_000),
                using(900, "modest", "1Gi", -5),
                using(5000, "important", "1Gi", 10),
                using(2100, "large", "2Gi", 0),
                using(300, "greedy", "100Mi", 0)));
        List<String> order = new ArrayList<>();

        for (Optional<PodUsage> next = MEMORY.victim(left, false);
                next.isPresent();
                next = MEMORY.victim(left, false)) {
            order.add(next.get().pod().getMetadata().getName());
            left.remove(next.get());
        }

        assertThat(order).containsExactly("greedy", "large", "important", "modest");
    }

    @Test
    void the_victim_is_told_in_the_kubelets_words() {
        assertThat(MEMORY.message(using(300, "greedy", "100Mi", 0)))
                .isEqualTo("The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi."
                        + " Container c was using 300Mi, request is 100Mi, has larger consumption of memory. ");
    }

    @Test
    void by_default_memory_comes_before_a_disk_that_is_fuller_than_85_percent_and_processes_are_not_looked_at() {
        NodeSettings defaults = PodFixtures.DEFAULTS;
        Map<Signal, ResourceAvailability> levels = Map.of(
                Signal.PROCESSES, new ResourceAvailability(0, 1000),
                Signal.IMAGE_BYTES, new ResourceAvailability(149, 1000),
                Signal.NODE_BYTES, new ResourceAvailability(100, 1000),
                Signal.MEMORY, new ResourceAvailability(99 * MIB, 1000 * MIB));

        assertThat(new EvictionThresholds(defaults).among(levels, now).all())
                .containsExactly(
                        new ThresholdBreach(Signal.MEMORY, 100 * MIB, 99 * MIB, false),
                        new ThresholdBreach(Signal.IMAGE_BYTES, 150, 149, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10 | 5  | 0  |
            11 | 0  | 0  | Usage of EmptyDir volume "v" exceeds the limit "10Mi".
            10 | 20 | 21 | Pod ephemeral local storage usage exceeds the total limit of containers 50Mi.
            0  | 21 | 0  | Container c exceeded its local ephemeral storage limit "20Mi".
            """)
    void limits_of_disk_hold_for_a_volume_a_pod_and_a_container(long volume, long first, long second, String breach) {
        Pod pod = pod("p", "limits: {ephemeral-storage: 20Mi}", """
                volumes: [{name: v, emptyDir: {sizeLimit: 10Mi}}],
                initContainers: [{name: side, restartPolicy: Always, resources: {limits: {ephemeral-storage: 30Mi}}}]""");
        PodUsage use = new PodUsage(
                pod,
                0,
                Map.of(),
                Map.of("c", first * MIB, "side", second * MIB),
                Map.of("v", volume * MIB),
                0,
                0,
                PodUsage.Layers.NONE,
                0);

        assertThat(EphemeralStorageLimits.breach(use)
                        .map(found -> found.message().strip()))
                .isEqualTo(Optional.ofNullable(breach));
    }

    @Test
    void pressure_keeps_new_pods_away_for_five_minutes_and_that_of_memory_only_those_without_requests() {
        NodePressureConditions pressure = pressure(PodFixtures.DEFAULTS);
        Pod careless = pod("careless", "", "");
        Pod careful = pod("careful", "requests: {cpu: 1}", "");

        pressure.seen(PressureCondition.MEMORY);
        assertThat(pressure.refusal(careless)).contains("The node had condition: [MemoryPressure]. ");
        assertThat(pressure.refusal(careful)).isEmpty();
        assertThat(pressure.refusal(pod("tolerant", "", "tolerations: [{operator: Exists}]")))
                .isEmpty();

        now = now.plusSeconds(299);
        pressure.seen(PressureCondition.DISK);
        assertThat(pressure.refusal(careful)).contains("The node had condition: [DiskPressure MemoryPressure]. ");

        now = now.plusSeconds(2);
        assertThat(pressure.conditions()).containsExactly(PressureCondition.DISK);
    }

    private static NodeSettings soft() {
        return Settings.of(Map.of(
                        "data-dir", "/unused",
                        "node-name", "n",
                        "node-address", "10.0.0.7",
                        "eviction-soft", "memory.available<50%",
                        "eviction-soft-grace-period", "memory.available=1m30s"))
                .node();
    }

    private EvictionThresholds.Breaches after(int seconds, EvictionThresholds shortages, long mebibytes, long ofDisk) {
        now = now.plusSeconds(seconds);
        return shortages.among(
                Map.of(
                        Signal.MEMORY,
                        new ResourceAvailability(mebibytes * MIB, 1000 * MIB),
                        Signal.NODE_BYTES,
                        new ResourceAvailability(ofDisk, 100)),
                now);
    }

    @Test
    void a_soft_threshold_is_pressure_at_once_and_costs_a_pod_when_it_has_lasted_without_a_break() {
        EvictionThresholds shortages = new EvictionThresholds(soft());
        ThresholdBreach lasting = new ThresholdBreach(Signal.MEMORY, 500 * MIB, 400 * MIB, true);

        assertThat(after(0, shortages, 400, 100))
                .isEqualTo(new EvictionThresholds.Breaches(List.of(lasting), Optional.empty()));
        assertThat(after(80, shortages, 600, 100).all()).isEmpty();
        assertThat(after(10, shortages, 400, 100).due()).isEmpty();
        assertThat(after(89, shortages, 400, 100).due()).isEmpty();
        assertThat(after(1, shortages, 400, 100).due()).contains(lasting);
        assertThat(after(1, shortages, 400, 9).due()).contains(new ThresholdBreach(Signal.NODE_BYTES, 10, 9, false));
    }

    @ParameterizedTest
    @CsvSource({
        "NODE_BYTES, true, volume, false",
        "NODE_INODES, true, volume, false",
        "IMAGE_BYTES, true, layer, true",
        "IMAGE_INODES, true, layer, true",
        "NODE_BYTES, false, both, true",
        "IMAGE_INODES, false, both, true"
    })
    void of_two_disks_only_the_full_one_counts(Signal signal, boolean apart, String victim, boolean imagesGo) {
        ThresholdBreach shortage = new ThresholdBreach(signal, 10, 9, false);
        List<PodUsage> pods = List.of(storing("volume", 30, 1), storing("layer", 1, 30), storing("both", 20, 20));

        assertThat(shortage.victim(pods, apart)
                        .map(use -> use.pod().getMetadata().getName()))
                .contains(victim);
        assertThat(shortage.isEasedByRemovingImages(apart)).isEqualTo(imagesGo);
    }

    private static PodUsage storing(String name, long volume, long layer) {
        return new PodUsage(
                pod(name, "", ""),
                0,
                Map.of(),
                Map.of("c", layer),
                Map.of("v", volume),
                0,
                volume + layer,
                new PodUsage.Layers(layer, layer),
                0);
    }

    @Test
    void pressure_outlasts_the_agent_for_the_rest_of_its_time_unless_the_thresholds_are_others() throws IOException {
        pressure(PodFixtures.DEFAULTS).seen(PressureCondition.DISK);
        now = now.plusSeconds(299);

        assertThat(pressure(PodFixtures.DEFAULTS).conditions()).containsExactly(PressureCondition.DISK);
        assertThat(pressure(soft()).conditions()).isEmpty();
        now = now.plusSeconds(2);
        assertThat(pressure(PodFixtures.DEFAULTS).conditions()).isEmpty();
        for (String damaged : List.of("", "{\"thresh")) {
            Files.writeString(folder.resolve("pressure.json"), damaged);
            assertThat(pressure(PodFixtures.DEFAULTS).conditions()).isEmpty();
        }
    }
}
