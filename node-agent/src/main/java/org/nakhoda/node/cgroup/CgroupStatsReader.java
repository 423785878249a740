package org.nakhoda.node.cgroup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the resource usage of cgroups. Groups are named by their path from the root group, which is {@code /}. A group that is not there, or
 * goes while it is read, is an empty answer.
 */
public interface CgroupStatsReader {
    Optional<CgroupStats> usage(String group);

    /** Nothing but the processors' time, in nanoseconds, for who asks often. */
    OptionalLong cpuNanos(String group);

    /** The processes of this very group. */
    List<Long> processes(String group);

    /** The names of the groups right below. */
    List<String> children(String group);

    /** @param root where control groups are mounted, {@code /sys/fs/cgroup} */
    static CgroupStatsReader at(Path root) {
        return Files.exists(root.resolve("cgroup.controllers"))
                ? new CgroupV2StatsReader(root)
                : new CgroupV1StatsReader(root);
    }
}
