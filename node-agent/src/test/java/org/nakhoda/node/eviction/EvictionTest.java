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
import org.nakhoda.api.settings.NodeSettings;
import org.nakhoda.api.settings.NodeSettings.Signal;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.node.registration.PressureKind;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.stats.Level;
import org.nakhoda.node.stats.PodUse;

class EvictionTest {
    private static final long MIB = 1 << 20;
    private static final Shortage MEMORY = new Shortage(Signal.MEMORY, 100 * MIB, 90 * MIB, false);

    private Instant now = Instant.EPOCH;

    @TempDir
    Path folder;

    private Pressure pressure(NodeSettings settings) {
        return new Pressure(folder.resolve("pressure.json"), settings, () -> now);
    }

    private static Pod pod(String name, String resources, String more) {
        String yaml = "{metadata: {name: %s}, spec: {containers: [{name: c, resources: {%s}}], %s}}"
                .formatted(name, resources, more);
        return ClientSerialization.lean().unmarshal(Yaml.parse(yaml).toString(), Pod.class);
    }

    private static PodUse using(long mebibytes, String name, String request, int priority) {
        Pod pod = pod(name, "requests: {memory: " + request + "}", "priority: " + priority);
        return new PodUse(
                pod, mebibytes * MIB, Map.of("c", mebibytes * MIB), Map.of(), Map.of(), 0, 0, PodUse.Layers.NONE, 0);
    }

    @Test
    void those_above_their_request_go_first_by_priority_and_excess_and_critical_ones_never() {
        List<PodUse> left = new ArrayList<>(List.of(
                using(9000, "critical", "0", 2_000_000_000),
                using(900, "modest", "1Gi", -5),
                using(5000, "important", "1Gi", 10),
                using(2100, "large", "2Gi", 0),
                using(300, "greedy", "100Mi", 0)));
        List<String> order = new ArrayList<>();

        for (Optional<PodUse> next = MEMORY.victim(left, false); next.isPresent(); next = MEMORY.victim(left, false)) {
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
        Map<Signal, Level> levels = Map.of(
                Signal.PROCESSES, new Level(0, 1000),
                Signal.IMAGE_BYTES, new Level(149, 1000),
                Signal.NODE_BYTES, new Level(100, 1000),
                Signal.MEMORY, new Level(99 * MIB, 1000 * MIB));

        assertThat(new Shortages(defaults).among(levels, now).all())
                .containsExactly(
                        new Shortage(Signal.MEMORY, 100 * MIB, 99 * MIB, false),
                        new Shortage(Signal.IMAGE_BYTES, 150, 149, false));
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
        PodUse use = new PodUse(
                pod,
                0,
                Map.of(),
                Map.of("c", first * MIB, "side", second * MIB),
                Map.of("v", volume * MIB),
                0,
                0,
                PodUse.Layers.NONE,
                0);

        assertThat(DiskLimits.breach(use).map(found -> found.message().strip())).isEqualTo(Optional.ofNullable(breach));
    }

    @Test
    void pressure_keeps_new_pods_away_for_five_minutes_and_that_of_memory_only_those_without_requests() {
        Pressure pressure = pressure(PodFixtures.DEFAULTS);
        Pod careless = pod("careless", "", "");
        Pod careful = pod("careful", "requests: {cpu: 1}", "");

        pressure.seen(PressureKind.MEMORY);
        assertThat(pressure.refusal(careless)).contains("The node had condition: [MemoryPressure]. ");
        assertThat(pressure.refusal(careful)).isEmpty();
        assertThat(pressure.refusal(pod("tolerant", "", "tolerations: [{operator: Exists}]")))
                .isEmpty();

        now = now.plusSeconds(299);
        pressure.seen(PressureKind.DISK);
        assertThat(pressure.refusal(careful)).contains("The node had condition: [DiskPressure MemoryPressure]. ");

        now = now.plusSeconds(2);
        assertThat(pressure.conditions()).containsExactly(PressureKind.DISK);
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

    private Shortages.Found after(int seconds, Shortages shortages, long mebibytes, long ofDisk) {
        now = now.plusSeconds(seconds);
        return shortages.among(
                Map.of(
                        Signal.MEMORY,
                        new Level(mebibytes * MIB, 1000 * MIB),
                        Signal.NODE_BYTES,
                        new Level(ofDisk, 100)),
                now);
    }

    @Test
    void a_soft_threshold_is_pressure_at_once_and_costs_a_pod_when_it_has_lasted_without_a_break() {
        Shortages shortages = new Shortages(soft());
        Shortage lasting = new Shortage(Signal.MEMORY, 500 * MIB, 400 * MIB, true);

        assertThat(after(0, shortages, 400, 100)).isEqualTo(new Shortages.Found(List.of(lasting), Optional.empty()));
        assertThat(after(80, shortages, 600, 100).all()).isEmpty();
        assertThat(after(10, shortages, 400, 100).due()).isEmpty();
        assertThat(after(89, shortages, 400, 100).due()).isEmpty();
        assertThat(after(1, shortages, 400, 100).due()).contains(lasting);
        assertThat(after(1, shortages, 400, 9).due()).contains(new Shortage(Signal.NODE_BYTES, 10, 9, false));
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
        Shortage shortage = new Shortage(signal, 10, 9, false);
        List<PodUse> pods = List.of(storing("volume", 30, 1), storing("layer", 1, 30), storing("both", 20, 20));

        assertThat(shortage.victim(pods, apart)
                        .map(use -> use.pod().getMetadata().getName()))
                .contains(victim);
        assertThat(shortage.isEasedByRemovingImages(apart)).isEqualTo(imagesGo);
    }

    private static PodUse storing(String name, long volume, long layer) {
        return new PodUse(
                pod(name, "", ""),
                0,
                Map.of(),
                Map.of("c", layer),
                Map.of("v", volume),
                0,
                volume + layer,
                new PodUse.Layers(layer, layer),
                0);
    }

    @Test
    void pressure_outlasts_the_agent_for_the_rest_of_its_time_unless_the_thresholds_are_others() throws IOException {
        pressure(PodFixtures.DEFAULTS).seen(PressureKind.DISK);
        now = now.plusSeconds(299);

        assertThat(pressure(PodFixtures.DEFAULTS).conditions()).containsExactly(PressureKind.DISK);
        assertThat(pressure(soft()).conditions()).isEmpty();
        now = now.plusSeconds(2);
        assertThat(pressure(PodFixtures.DEFAULTS).conditions()).isEmpty();
        for (String damaged : List.of("", "{\"thresh")) {
            Files.writeString(folder.resolve("pressure.json"), damaged);
            assertThat(pressure(PodFixtures.DEFAULTS).conditions()).isEmpty();
        }
    }
}
