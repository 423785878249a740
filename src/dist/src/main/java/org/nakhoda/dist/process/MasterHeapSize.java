package org.nakhoda.dist.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Optional;

/** The default limit of a master's heap. Only as much of it is in use as the cluster's data needs. */
final class MasterHeapSize {
    private static final String AUTO = "auto";
    /** Enough for the application server and a small cluster. */
    private static final long LEAST_MEGABYTES = 768;

    /** The rest is for PostgreSQL, the page cache and the JVM's own memory. */
    private static final long SHARE_WITHOUT_PODS = 2;

    private static final long SHARE_BESIDE_PODS = 4;

    /** References take twice the room in a heap of 32 GiB or more. */
    private static final long MOST_MEGABYTES = 30 << 10;

    private MasterHeapSize() {}

    /** @return as the JVM's {@code -Xmx} takes it */
    static String of(String setting, boolean controlPlaneOnly) {
        return of(setting, controlPlaneOnly, machineMemory());
    }

    private static long machineMemory() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    static Optional<String> raised(String heap) {
        return raised(heap, machineMemory());
    }

    /**
     * Twice the heap, up to three quarters of the memory; empty if it has that already.
     *
     * @param heap a number with the unit m or g
     */
    static Optional<String> raised(String heap, long memory) {
        long number = Long.parseLong(heap.substring(0, heap.length() - 1));
        long megabytes = heap.toLowerCase(Locale.ROOT).endsWith("g") ? number << 10 : number;
        long larger = Math.min(2 * megabytes, Math.min(MOST_MEGABYTES, (memory >> 20) / 4 * 3));
        return larger > megabytes ? Optional.of(larger + "m") : Optional.empty();
    }

    /** @param memory of the machine, or of the container that limits it, in bytes */
    static String of(String setting, boolean controlPlaneOnly, long memory) {
        long share = (memory >> 20) / (controlPlaneOnly ? SHARE_WITHOUT_PODS : SHARE_BESIDE_PODS);
        return setting.equals(AUTO) ? Math.max(LEAST_MEGABYTES, Math.min(MOST_MEGABYTES, share)) + "m" : setting;
    }
}
