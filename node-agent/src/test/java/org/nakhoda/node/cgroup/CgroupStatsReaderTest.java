package org.nakhoda.node.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cgroup.CgroupStats.DeviceIo;

/** Reads files as two kernels wrote them for a container with half a processor and 64 MiB. */
class CgroupStatsReaderTest {
    private static final String GROUP = "/kubepods/burstable/pod1/c1";

    @TempDir
    private Path root;

    private void file(String path, String content) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
    }

    private void unified(String file, String content) throws IOException {
        file(GROUP.substring(1) + "/" + file, content);
    }

    private void split(String controller, String file, String content) throws IOException {
        file(controller + GROUP + "/" + file, content);
    }

    private void recordUnified() throws IOException {
        file("cgroup.controllers", "cpuset cpu io memory pids");
        unified("cgroup.procs", "812\n840");
        unified("cpu.stat", """
                usage_usec 1500000
                user_usec 1000000
                system_usec 500000
                nr_periods 90
                nr_throttled 12
                throttled_usec 340000
                nr_bursts 0
                burst_usec 0""");
        unified("cpu.max", "50000 100000");
        unified("cpu.weight", "20");
        unified("memory.current", "41943040");
        unified("memory.peak", "52428800");
        unified("memory.max", "67108864");
        unified("memory.min", "0");
        unified("memory.swap.current", "4096");
        unified("memory.swap.max", "max");
        unified("memory.stat", """
                anon 20971520
                file 16777216
                kernel 1048576
                file_mapped 2097152
                inactive_file 8388608
                active_file 8388608
                pgfault 7000
                pgmajfault 3""");
        unified("memory.events", "low 0\nhigh 0\nmax 5\noom 1\noom_kill 1");
        unified("io.stat", "254:0 rbytes=8192 wbytes=4096 rios=2 wios=1 dbytes=0 dios=0\n7:0 ");
        unified("pids.current", "9");
        unified("pids.max", "max");
        unified("cpu.pressure", """
                some avg10=1.50 avg60=0.25 avg300=0.05 total=123456
                full avg10=0.00 avg60=0.00 avg300=0.00 total=99""");
    }

    private void recordSplit() throws IOException {
        split("cpu,cpuacct", "cgroup.procs", "812\n840");
        split("cpu,cpuacct", "cpuacct.usage", "1500000000");
        split("cpu,cpuacct", "cpuacct.stat", "user 100\nsystem 50");
        split("cpu,cpuacct", "cpu.stat", "nr_periods 90\nnr_throttled 12\nthrottled_time 340000000");
        split("cpu,cpuacct", "cpu.shares", "512");
        split("cpu,cpuacct", "cpu.cfs_period_us", "100000");
        split("cpu,cpuacct", "cpu.cfs_quota_us", "50000");
        split("memory", "memory.usage_in_bytes", "41943040");
        split("memory", "memory.max_usage_in_bytes", "52428800");
        split("memory", "memory.limit_in_bytes", "67108864");
        split("memory", "memory.memsw.limit_in_bytes", "9223372036854771712");
        split("memory", "memory.failcnt", "5");
        split("memory", "memory.kmem.usage_in_bytes", "1048576");
        split("memory", "memory.oom_control", "oom_kill_disable 0\nunder_oom 0\noom_kill 1");
        split("memory", "memory.stat", """
                cache 1
                rss 1
                total_cache 16777216
                total_rss 20971520
                total_mapped_file 2097152
                total_pgfault 7000
                total_pgmajfault 3
                total_swap 4096
                total_inactive_file 8388608
                total_active_file 8388608""");
        split("blkio", "blkio.throttle.io_serviced_recursive", "254:0 Read 2\n254:0 Write 1\n254:0 Total 3\nTotal 3");
        split(
                "blkio",
                "blkio.throttle.io_service_bytes_recursive",
                "254:0 Read 8192\n254:0 Write 4096\n254:0 Total 12288\nTotal 12288");
        split("pids", "pids.current", "9");
        split("pids", "pids.max", "max");
    }

    private static void isWhatWasUsed(CgroupStats usage) {
        assertThat(usage.cpu().nanos()).isEqualTo(1_500_000_000);
        assertThat(usage.cpu().userNanos()).isEqualTo(1_000_000_000);
        assertThat(usage.cpu().systemNanos()).isEqualTo(500_000_000);
        assertThat(usage.cpu().throttling()).isEqualTo(new CgroupStats.Throttling(90, 12, 340_000_000, 0, 0));
        assertThat(usage.cpu().quota()).isEqualTo(50_000);
        assertThat(usage.cpu().period()).isEqualTo(100_000);
        assertThat(usage.memory())
                .isEqualTo(new CgroupStats.Memory(
                        41_943_040,
                        52_428_800,
                        16_777_216,
                        20_971_520,
                        4096,
                        2_097_152,
                        1_048_576,
                        8_388_608,
                        8_388_608,
                        7000,
                        3,
                        5,
                        1,
                        67_108_864,
                        0,
                        0));
        assertThat(usage.memory().workingSet()).isEqualTo(41_943_040 - 8_388_608);
        assertThat(usage.io()).containsExactly(new DeviceIo("254:0", 2, 1, 8192, 4096));
        assertThat(usage.tasks()).isEqualTo(new CgroupStats.Tasks(2, 9, 0));
    }

    @Test
    void aContainerIsReadFromTheOneHierarchyOfVersion2() throws IOException {
        recordUnified();

        CgroupStats usage = CgroupStatsReader.at(root).usage(GROUP).orElseThrow();

        isWhatWasUsed(usage);
        assertThat(usage.cpu().shares()).isEqualTo(500);
        assertThat(usage.pressure().orElseThrow().cpu().some())
                .isEqualTo(new CgroupStats.Share(1.5, 0.25, 0.05, 123_456));
        assertThat(usage.pressure().orElseThrow().memory()).isEqualTo(CgroupStats.Stall.NONE);
    }

    @Test
    void aContainerIsReadFromTheSeveralHierarchiesOfVersion1() throws IOException {
        recordSplit();

        CgroupStats usage = CgroupStatsReader.at(root).usage(GROUP).orElseThrow();

        isWhatWasUsed(usage);
        assertThat(usage.cpu().shares()).isEqualTo(512);
        assertThat(usage.pressure()).isEmpty();
    }

    @Test
    void bothNameGroupsTheSameWay() throws IOException {
        recordUnified();
        CgroupStatsReader unified = CgroupStatsReader.at(root);

        assertThat(unified.children("/kubepods/burstable")).containsExactly("pod1");
        assertThat(unified.processes(GROUP)).containsExactly(812L, 840L);
        assertThat(unified.cpuNanos(GROUP)).hasValue(1_500_000_000);

        Files.delete(root.resolve("cgroup.controllers"));
        recordSplit();
        CgroupStatsReader split = CgroupStatsReader.at(root);

        assertThat(split.children("/kubepods/burstable")).containsExactly("pod1");
        assertThat(split.processes(GROUP)).containsExactly(812L, 840L);
        assertThat(split.cpuNanos(GROUP)).hasValue(1_500_000_000);
    }

    @Test
    void theRootOfVersion2HasNoFigureOfItsMemoryButTheParts() throws IOException {
        file("cgroup.controllers", "cpu memory");
        file("memory.stat", "anon 300\nfile 200\ninactive_file 50");

        CgroupStats.Memory memory =
                CgroupStatsReader.at(root).usage("/").orElseThrow().memory();

        assertThat(memory.usage()).isEqualTo(500);
        assertThat(memory.workingSet()).isEqualTo(450);
    }

    @Test
    void aGroupThatIsGoneIsNoGroupOfZeros() throws IOException {
        recordSplit();
        CgroupStatsReader reader = CgroupStatsReader.at(root);

        assertThat(reader.usage("/kubepods/burstable/pod2")).isEmpty();
        assertThat(reader.cpuNanos("/kubepods/burstable/pod2")).isEmpty();
        assertThat(reader.children("/kubepods/burstable/pod2")).isEmpty();

        // version 1 takes a group away one hierarchy after the other
        Files.move(root.resolve("memory"), root.resolve("elsewhere"));
        assertThat(reader.usage(GROUP)).isEmpty();
    }
}
