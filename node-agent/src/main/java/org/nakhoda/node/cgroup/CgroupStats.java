package org.nakhoda.node.cgroup;

import java.util.List;
import java.util.Optional;

/**
 * The cumulative resource usage and the limits of a cgroup, including its descendants.
 *
 * @param pressure how long they have waited for the processors, memory and disks; empty where the kernel does not tell
 */
public record CgroupStats(Cpu cpu, Memory memory, List<DeviceIo> io, Tasks tasks, Optional<Pressure> pressure) {
    /** The same for the root group, which has no limits but what the machine has; of swap it may know nothing. */
    public CgroupStats ofMachine(long memoryBytes, long swapBytes, long usedSwapBytes) {
        Memory known = new Memory(
                memory.usage,
                memory.peak,
                memory.cache,
                memory.anonymous,
                usedSwapBytes,
                memory.mappedFiles,
                memory.kernel,
                memory.activeFiles,
                memory.inactiveFiles,
                memory.pageFaults,
                memory.majorPageFaults,
                memory.limitHits,
                memory.kills,
                memoryBytes,
                swapBytes,
                memory.reservation);
        return new CgroupStats(cpu, known, io, tasks, pressure);
    }

    /**
     * @param shares in cgroup v1's measure, see {@link CpuShareConversions#shares}
     * @param quota microseconds in each period of {@code period} microseconds; 0 for no limit
     */
    public record Cpu(
            long nanos,
            long userNanos,
            long systemNanos,
            Throttling throttling,
            long shares,
            long period,
            long quota) {}

    /** What became of the periods over which a quota is counted. */
    public record Throttling(
            long periods, long throttledPeriods, long throttledNanos, long burstPeriods, long burstNanos) {}

    /**
     * In bytes, but for what is counted.
     *
     * @param peak 0 if the kernel does not tell
     * @param limitHits how often the group wanted more than its limit
     * @param limit 0 for no limit, as the other two
     */
    public record Memory(
            long usage,
            long peak,
            long cache,
            long anonymous,
            long swap,
            long mappedFiles,
            long kernel,
            long activeFiles,
            long inactiveFiles,
            long pageFaults,
            long majorPageFaults,
            long limitHits,
            long kills,
            long limit,
            long swapLimit,
            long reservation) {
        /** What the kernel could not take back at once. */
        public long workingSet() {
            return Math.max(0, usage - inactiveFiles);
        }
    }

    /** @param device {@code MAJOR:MINOR} */
    public record DeviceIo(String device, long reads, long writes, long readBytes, long writtenBytes) {}

    /**
     * @param processes those of this very group
     * @param maxThreads 0 for no limit
     */
    public record Tasks(long processes, long threads, long maxThreads) {}

    public record Pressure(Stall cpu, Stall memory, Stall io) {}

    /** Waiting of one kind: of some tasks while others worked on, and of all. */
    public record Stall(Share some, Share full) {
        public static final Stall NONE = new Stall(Share.NONE, Share.NONE);
    }

    /** The averages are percentages over as many seconds. */
    public record Share(double average10, double average60, double average300, long totalMicros) {
        public static final Share NONE = new Share(0, 0, 0, 0);
    }
}
