package org.nakhoda.node.volume;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.nakhoda.node.budget.HeapBudget;

/** The files of a volume whose content comes from the cluster, by path below the volume. */
public final class Payload {
    /** A volume is held in the heap while it is written, and a pod can project one large object any number of times. */
    private static final int MAX_MIB = 32;
    /** What an empty file costs in the heap. */
    private static final int FILE_OVERHEAD = 256;

    private final Map<String, Content> files = new TreeMap<>();
    private final HeapBudget.Lease lease;
    private long size;

    public Payload(HeapBudget.Lease lease) {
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
    public void add(String path, Content content) throws VolumeException {
        for (String part : path.split("/", -1)) {
            if (part.isEmpty() || part.indexOf(0) >= 0 || part.equals("..") || part.equals(".")) {
                throw new VolumeException("path \"" + path + "\" must stay inside the volume");
            }
        }
        if (path.startsWith("..")) {
            throw new VolumeException("path \"" + path + "\" must not begin with '..'");
        }
        Content replaced = files.put(path, content);
        size += content.bytes.length + (replaced == null ? FILE_OVERHEAD + path.length() : -replaced.bytes.length);
        if (size > MAX_MIB << 20) {
            throw new VolumeException("its files have more than " + MAX_MIB + " MiB; split it into several volumes");
        }
        if (!lease.growTo(size)) {
            throw new VolumeException("the node is writing other large volumes; this one will be retried");
        }
    }

    public Map<String, Content> files() {
        return files;
    }
}
