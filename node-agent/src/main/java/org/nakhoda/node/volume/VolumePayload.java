package org.nakhoda.node.volume;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.node.budget.PodWorkerHeapBudget;

/** The files of a volume whose content comes from the cluster, by path below the volume. */
public final class VolumePayload {
    /** A volume is held in the heap while it is written, and a pod can project one large object any number of times. */
    private static final int MAX_MIB = 32;

    private static final int MAX_PATH_LENGTH = 4096;

    /** What an empty file costs in the heap. Directories count the same, which bounds their number. */
    private static final int FILE_OVERHEAD = 256;

    private final Map<String, Content> files = new TreeMap<>();
    private final PodWorkerHeapBudget.Lease lease;
    private long size;

    public VolumePayload(PodWorkerHeapBudget.Lease lease) {
        this.lease = lease;
    }

    /**
     * @param mode permission bits
     * @param owner the only user who may read it; null for root
     */
    public record Content(byte[] bytes, int mode, Long owner) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Content that
                    && Arrays.equals(bytes, that.bytes)
                    && mode == that.mode
                    && java.util.Objects.equals(owner, that.owner);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes) * 31 + mode;
        }
    }

    /** @throws VolumeException if the path would leave the volume, or the volume becomes too large */
    public void add(String given, Content content) throws VolumeException {
        List<String> names = names(given);
        String path = String.join("/", names);
        Content replaced = files.put(path, content);
        size += content.bytes.length
                + (replaced == null ? (long) FILE_OVERHEAD * names.size() + path.length() : -replaced.bytes.length);
        if (size > MAX_MIB << 20) {
            throw new VolumeException("its files have more than " + MAX_MIB + " MiB; split it into several volumes");
        }
        if (!lease.growTo(size)) {
            throw new VolumeException("the node is writing other large volumes; this one will be retried");
        }
    }

    /** The levels of a path. As in Kubernetes, {@code ./a//b} is {@code a/b}. */
    private static List<String> names(String path) throws VolumeException {
        if (path.length() > MAX_PATH_LENGTH) {
            throw new VolumeException("a path must not have more than " + MAX_PATH_LENGTH + " characters");
        }
        List<String> names = Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (names.isEmpty() || path.startsWith("/") || path.indexOf(0) >= 0 || names.contains("..")) {
            throw new VolumeException("path \"" + path + "\" must stay inside the volume");
        }
        if (names.get(0).startsWith("..")) {
            throw new VolumeException("path \"" + path + "\" must not start with '..'");
        }
        return names;
    }

    public Map<String, Content> files() {
        return files;
    }
}
