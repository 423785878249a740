package org.nakhoda.node.stats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RunningPod;

/** A node with one pod, as files in the form in which kernels write them. */
final class RecordedNode {
    static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
    static final Instant BOOT = NOON.minusSeconds(86_400);
    static final String POD = "/kubepods/burstable/pod7";

    private static final NodeStatsCollector.Host HOST =
            new NodeStatsCollector.Host(BOOT, NOON.minusSeconds(3600), 1_000_000, 5000, 1000);

    private final Path groups;
    private final Path proc;

    RecordedNode(Path folder) throws IOException {
        groups = folder.resolve("cgroup");
        proc = folder.resolve("proc");
        write(groups.resolve("cgroup.controllers"), "cpu io memory pids");
        group("/", 90_000_000, 0);
        group("/kubepods", 8_000_000, 0);
        group("/kubepods/burstable", 8_000_000, 0);
        group(POD, 8_000_000, 600_000);
        group(POD + "/box", 1_000_000, 0);
        group(POD + "/main", 7_000_000, 500_000);
        write(groups.resolve("kubepods/burstable/pod7/main/cpu.max"), "50000 100000");
        process(1, "eth0: 9000 90 0 0 0 0 0 0 7000 70 0 0 0 0 0 0\nveth12: 5 5 0 0 0 0 0 0 5 5 0 0 0 0 0 0");
        member(POD + "/box", 41, "eth0: 300 3 1 2 0 0 0 0 200 2 0 0 0 0 0 0\nlo: 8 1 0 0 0 0 0 0 8 1 0 0 0 0 0 0");
        member(POD + "/main", 42, "eth0: 300 3 1 2 0 0 0 0 200 2 0 0 0 0 0 0");
        Files.createSymbolicLink(proc.resolve("42/fd/0"), Path.of("pipe:[98]"));
        Files.createSymbolicLink(proc.resolve("42/fd/7"), Path.of("socket:[99]"));
        write(proc.resolve("self/cgroup"), "0::/");
    }

    static RunningPod pod() {
        return new RunningPod(
                new PodIdentity("shop", "web", "7"),
                "box",
                "registry.k8s.io/pause:3.10",
                NOON.minusSeconds(61),
                List.of(new RunningPod.Member(
                        "main", "server", "docker.io/library/nginx:1.27", NOON.minusSeconds(60))));
    }

    NodeStatsCollector meter() {
        return new NodeStatsCollector(
                CgroupStatsReader.at(groups), new PodCgroups(groups, "", false), new ProcFs(proc));
    }

    NodeUsage measure(RunningPod... pods) {
        return meter().measure(List.of(pods), HOST, NOON);
    }

    /** A group has used so much of the processors up to now. */
    void worked(String name, long cpuMicros) throws IOException {
        write(
                groups.resolve(name.substring(1)).resolve("cpu.stat"),
                "usage_usec " + cpuMicros + "\nuser_usec 5000000\nsystem_usec 2000000");
    }

    private void group(String name, long cpuMicros, long memoryLimit) throws IOException {
        worked(name, cpuMicros);
        Path folder = groups.resolve(name.substring(1));
        write(folder.resolve("memory.stat"), "anon 200000\nfile 100000\ninactive_file 40000\npgfault 77\npgmajfault 1");
        write(folder.resolve("io.stat"), "254:0 rbytes=4096 wbytes=512 rios=4 wios=1");
        write(folder.resolve("cgroup.procs"), "");
        if (!name.equals("/")) {
            write(folder.resolve("memory.current"), "320000");
            write(folder.resolve("memory.max"), memoryLimit == 0 ? "max" : Long.toString(memoryLimit));
        }
    }

    /** The container's group goes, as when it has ended. */
    void end(String name) throws IOException {
        Files.move(groups.resolve(name.substring(1)), groups.resolveSibling("ended"));
    }

    private void member(String group, long id, String interfaces) throws IOException {
        write(groups.resolve(group.substring(1)).resolve("cgroup.procs"), Long.toString(id));
        process(id, interfaces);
    }

    private void process(long id, String interfaces) throws IOException {
        write(proc.resolve(id + "/net/dev"), "Inter-|   Receive |  Transmit\n face |bytes |bytes\n" + interfaces);
        Files.createDirectories(proc.resolve(id + "/fd"));
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
    }
}
