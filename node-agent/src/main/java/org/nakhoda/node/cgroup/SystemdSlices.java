package org.nakhoda.node.cgroup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cgroups of QoS tiers and pods, as systemd slices. It writes a group's files anew whenever it reloads, so it has to know the limits
 * itself. A slice is the business of one thread at a time.
 */
final class SystemdSlices {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdSlices.class);
    /** Where systemd keeps what it is told, until the machine's next start and also for slices that are gone. */
    private static final Path TOLD = Path.of("/run/systemd/system.control");

    private static final long PERCENT = CpuShareConversions.PERIOD / 100;

    private final boolean unified;
    private final Map<String, PodCgroupLimits> told = new ConcurrentHashMap<>();

    SystemdSlices(boolean unified) {
        this.unified = unified;
    }

    static boolean areOnThisMachine() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /**
     * @param there whether its group is; if not, it is made
     * @return whether systemd has taken the limits
     */
    boolean limit(String slice, boolean there, PodCgroupLimits limits) {
        if (there && limits.equals(told.get(slice))) {
            return true;
        }
        told.remove(slice);
        try {
            if (!there) {
                HostCommand.run("systemctl", "start", slice);
            }
            HostCommand.run(Stream.concat(
                            Stream.of("systemctl", "set-property", "--runtime", slice), properties(limits).stream())
                    .toArray(String[]::new));
            told.put(slice, limits);
            return true;
        } catch (IOException e) {
            LOG.warn("Failed to set the limits of the systemd slice {}: {}", slice, e.getMessage());
            return false;
        }
    }

    /** The quota is rounded up to whole percents: systemd would round it down when it reloads, a small one to none at all. */
    List<String> properties(PodCgroupLimits limits) {
        return List.of(
                unified
                        ? "CPUWeight=" + CpuShareConversions.weight(limits.cpuShares())
                        : "CPUShares=" + limits.cpuShares(),
                "CPUQuota=" + (limits.cpuQuota() > 0 ? (limits.cpuQuota() + PERCENT - 1) / PERCENT + "%" : ""),
                (unified ? "MemoryMax=" : "MemoryLimit=")
                        + (limits.memoryBytes() > 0 ? limits.memoryBytes() : "infinity"));
    }

    /** Ends whatever still runs in it. */
    void stop(String slice) {
        try {
            HostCommand.run("systemctl", "stop", slice);
        } catch (IOException e) {
            LOG.debug("Failed to stop the systemd slice {}: {}", slice, e.getMessage());
        }
    }

    /** Not by {@code systemctl revert}, which would have systemd reload for each pod. */
    void forget(String slice) throws IOException {
        told.remove(slice);
        DirectoryTreeOperations.delete(TOLD.resolve(slice + ".d"));
    }
}
