package org.nakhoda.dist.host;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.Optional;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.config.settings.Settings;

/** A disk on which the node would evict its pods and take no others. It is no reason not to start: a master works on it. */
public final class DiskSpaceCheck {
    private DiskSpaceCheck() {}

    /** What to tell whoever starts the node; empty if the data folder's disk has room. */
    public static Optional<String> warning(Settings settings) throws IOException {
        FileStore disk = Files.getFileStore(settings.dataDir());
        long needed = settings.node().threshold(Signal.NODE_BYTES, disk.getTotalSpace());
        if (settings.criSocket().isEmpty()) {
            needed = Math.max(needed, settings.node().threshold(Signal.IMAGE_BYTES, disk.getTotalSpace()));
        }
        long free = disk.getUsableSpace();
        return free >= needed
                ? Optional.empty()
                : Optional.of("The disk of " + settings.dataDir() + " has " + inMebibytes(free) + " free. Below "
                        + inMebibytes(needed)
                        + " the node evicts its pods and accepts no new ones. Free up disk space, or start"
                        + " the node with --eviction-hard 'memory.available<100Mi,nodefs.available<1Gi'.");
    }

    private static Quantity inMebibytes(long bytes) {
        return Quantity.ofBytes(bytes >> 20 << 20);
    }
}
