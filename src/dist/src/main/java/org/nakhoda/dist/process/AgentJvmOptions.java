package org.nakhoda.dist.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** The JVM options that keep the agent small, because its memory is lost to pods on every node. */
final class AgentJvmOptions {
    static final List<String> ALL = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xmx" + maxHeapMib(machineMemory()) + "m",
            // a heap that begins at its limit is all touched in time, however little of it is alive
            "-Xms32m",
            "-Xmn8m",
            // a whole collection leaves nothing dead, and gives back at once what is free then
            "-XX:MarkSweepAlwaysCompactCount=1",
            "-XX:MinHeapFreeRatio=10",
            "-XX:MaxHeapFreeRatio=20",
            "-XX:-ShrinkHeapInSteps",
            // the optimizing compiler took half of an agent's start, for code that never runs again
            "-XX:Tier4InvocationThreshold=100000",
            "-XX:Tier4MinInvocationThreshold=20000",
            "-XX:Tier4CompileThreshold=500000",
            "-XX:Tier4BackEdgeThreshold=1000000",
            // so most code stays the quick compiler's, which is much smaller without counters for the other one
            "-XX:-C1ProfileBranches",
            "-XX:-C1ProfileCalls",
            "-XX:-C1ProfileCheckcasts",
            "-XX:-C1ProfileInlinedCalls",
            "-XX:-C1ProfileVirtualCalls",
            // the class archive at a fixed address: moved to a random one, all of it would be a private copy
            "-XX:ArchiveRelocationMode=0",
            // buffers are taken from the system in pieces of 256 KiB, not of 4 MiB for each thread
            "-Dio.netty.allocator.type=pooled",
            "-Dio.netty.allocator.maxOrder=5");

    private AgentJvmOptions() {}

    /** The agent caches the whole cluster's Services and policies. Only what it uses of the limit is resident. */
    static long maxHeapMib(long machineBytes) {
        return Math.max(192, Math.min(2048, (machineBytes >> 20) / 4));
    }

    private static long machineMemory() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }
}
