package org.nakhoda.node.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.topology.TopologyFixtures.GIB;
import static org.nakhoda.node.topology.TopologyFixtures.TWO_SOCKETS;
import static org.nakhoda.node.topology.TopologyFixtures.equipped;
import static org.nakhoda.node.topology.TopologyFixtures.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.CpuMemoryTopologySettings;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.CpuOption;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.Policy;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyScope;
import org.nakhoda.node.cpu.CpuManager;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.memory.MemoryManager;
import org.nakhoda.node.resourcemanager.CompositeResourceManager;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.spec.PodSpecs;

/** The managers of processors and memory together, on two sockets of which core (0,8) and a GiB of each are reserved. */
class TopologyManagerTest {
    private static final Pod SHARING = pod("sharing", "cpu: 100m");

    @TempDir
    Path records;

    private NodeResourceManager node(TopologyPolicy policy, TopologyScope scope, CpuOption... options)
            throws IOException {
        CpuMemoryTopologySettings settings = new CpuMemoryTopologySettings(
                Policy.STATIC, Set.of(options), new TreeSet<>(), Policy.STATIC, policy, scope);
        CpuManager cpus = new CpuManager(TWO_SOCKETS, settings, 1500, records.resolve("cpus"));
        MemoryManager memory = new MemoryManager(TWO_SOCKETS, 2 * GIB, records.resolve("memory"));
        return new CompositeResourceManager(
                List.of(new TopologyManager(policy, scope, TWO_SOCKETS.nodes(), List.of(cpus, memory)), cpus, memory));
    }

    private NodeResourceManager node() throws IOException {
        return node(TopologyPolicy.RESTRICTED, TopologyScope.CONTAINER);
    }

    /** Each container's processors and, after an @, its memory's nodes; or why the pod is refused. */
    private static String placed(NodeResourceManager node, Pod pod) throws ResourceAllocationException {
        Optional<NodeResourceManager.Rejection> refusal = node.allot(pod);
        if (refusal.isPresent()) {
            return refusal.get().reason();
        }
        List<String> places = new ArrayList<>();
        for (var container : PodSpecs.allContainers(pod)) {
            LinuxContainerResources given =
                    equipped(node, pod, container.getName()).getLinux().getResources();
            places.add(given.getCpusetCpus() + "@" + given.getCpusetMems()
                    + (given.getCpuQuota() > 0 ? " throttled" : ""));
        }
        return String.join("; ", places);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESTRICTED       | CONTAINER | 2 1            | 1,9@0
            RESTRICTED       | CONTAINER | 8 1            | 4-7,12-15@1
            RESTRICTED       | CONTAINER | 4 1, 4 1       | 1-2,9-10@0; 4-5,12-13@1
            RESTRICTED       | POD       | 4 1, 4 1       | 4-5,12-13@1; 6-7,14-15@1
            RESTRICTED       | CONTAINER | 2 2, 2 2       | 1,9@0; 4,12@1
            SINGLE_NUMA_NODE | POD       | 2 2, 2 2       | TopologyAffinityError
            RESTRICTED       | CONTAINER | 10 4           | 1,4-7,9,12-15@0-1
            SINGLE_NUMA_NODE | CONTAINER | 10 4           | TopologyAffinityError
            RESTRICTED       | CONTAINER | 2 4            | TopologyAffinityError
            BEST_EFFORT      | CONTAINER | 2 4            | 1,9@0-1
            NONE             | CONTAINER | 8 1            | 4-7,12-15@0
            NONE             | CONTAINER | 15 1           | UnexpectedAdmissionError
            NONE             | CONTAINER | 2 2, 2 4       | UnexpectedAdmissionError
            RESTRICTED       | CONTAINER | 1500m 1        | 0-15@0 throttled
            SINGLE_NUMA_NODE | POD       | init 6 3, 4 2  | 1-3,9-11@0; 1-2,9-10@0
            SINGLE_NUMA_NODE | CONTAINER | sidecar 6 3, 4 2 | 1-3,9-11@0; 4-5,12-13@1
            """)
    void a_pod_on_an_empty_machine(TopologyPolicy policy, TopologyScope scope, String containers, String place)
            throws Exception {
        NodeResourceManager node = node(policy, scope);
        Pod pod = pod(
                "a",
                containers
                        .replaceAll("(\\d+m?) (\\d+)", "cpu: $1; memory: $2Gi")
                        .replace(", ", "&")
                        .replace(';', ',')
                        .split("&"));

        assertThat(placed(node, pod)).isEqualTo(place);
        if (place.endsWith("Error")) {
            assertThat(records).isEmptyDirectory();
        }
    }

    @Test
    void what_a_pod_has_is_nobody_elses_over_a_restart_and_until_its_end() throws Exception {
        Pod first = pod("first", "cpu: 8, memory: 1Gi");
        Pod second = pod("second", "cpu: 8, memory: 1Gi");
        placed(node(), first);

        NodeResourceManager restarted = node();
        assertThat(placed(restarted, first)).isEqualTo("4-7,12-15@1");
        assertThat(placed(restarted, SHARING)).isEqualTo("0-3,8-11@ throttled");
        assertThat(placed(restarted, second)).isEqualTo("TopologyAffinityError");

        restarted.keepOnly(Set.of("second"));
        assertThat(placed(node(), second)).isEqualTo("4-7,12-15@1");
    }

    @Test
    void a_container_whose_record_is_damaged_gets_its_share_when_it_starts_again() throws Exception {
        Files.writeString(records.resolve("cpus"), "{\"a\": [{\"dem");

        assertThat(equipped(node(), pod("a", "cpu: 2, memory: 1Gi"), "c0")
                        .getLinux()
                        .getResources()
                        .getCpusetCpus())
                .isEqualTo("1,9");
    }

    @Test
    void strictly_reserved_processors_are_shared_only_when_there_are_no_others() throws Exception {
        NodeResourceManager node = node(TopologyPolicy.NONE, TopologyScope.CONTAINER, CpuOption.STRICT_CPU_RESERVATION);

        assertThat(placed(node, SHARING)).startsWith("1-7,9-15@");
        placed(node, pod("all", "cpu: 14, memory: 1Gi"));
        assertThat(placed(node, SHARING)).startsWith("0,8@");
    }

    @Test
    void guaranteed_pods_keep_their_size() throws IOException {
        Pod pod = pod("a", "cpu: 1, memory: 1Gi");

        assertThat(node().againstResize(pod, pod("a", "cpu: 2, memory: 1Gi")))
                .get()
                .asString()
                .contains("CPU Manager");
        assertThat(node().againstResize(pod, pod("a", "cpu: 1, memory: 2Gi")))
                .get()
                .asString()
                .contains("Memory Manager");
        assertThat(node().againstResize(pod("a", "cpu: 1"), pod("a", "cpu: 2"))).isEmpty();
    }
}
