package org.nakhoda.node.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NumaTopologyTest {
    @TempDir
    Path system;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(system.resolve(file).getParent());
        Files.writeString(system.resolve(file), text + "\n");
    }

    @Test
    void a_machine_is_read_from_the_kernels_files() throws IOException {
        write("cpu/online", "0-15");
        write("node/online", "0-1");
        for (int node = 0; node < 2; node++) {
            String cpus = node == 0 ? "0-3,8-11" : "4-7,12-15";
            write("node/node" + node + "/cpulist", cpus);
            write("node/node" + node + "/meminfo", "Node " + node + " MemTotal:        4194304 kB");
            for (int id : CpuSetList.parse(cpus)) {
                int cache = id % 8 / 2 * 2;
                write("cpu/cpu" + id + "/topology/core_siblings_list", cpus);
                write("cpu/cpu" + id + "/topology/thread_siblings_list", id % 8 + "," + (id % 8 + 8));
                write(
                        "cpu/cpu" + id + "/cache/index3/shared_cpu_list",
                        CpuSetList.text(Set.of(cache, cache + 1, cache + 8, cache + 9)));
            }
        }

        assertThat(NumaTopology.read(system, 0)).isEqualTo(TopologyFixtures.TWO_SOCKETS);
    }

    @Test
    void a_kernel_that_tells_of_nothing_but_processors_has_one_node() throws IOException {
        write("cpu/online", "0,2");

        assertThat(NumaTopology.read(system, 7))
                .isEqualTo(new NumaTopology(
                        List.of(new NumaTopology.Cpu(0, 0, 0, 0, 0), new NumaTopology.Cpu(2, 2, 0, 0, 0)),
                        new TreeMap<>(Map.of(0, 7L))));
    }
}
