package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.Optional;

/** The volumes that storage drivers have mounted for pods. */
public interface CsiMountedVolumes {
    /** Has none. */
    CsiMountedVolumes NONE = new CsiMountedVolumes() {
        @Override
        public Optional<Path> path(Pod pod, String volume) {
            return Optional.empty();
        }

        @Override
        public Optional<Usage> usage(Pod pod, String volume) {
            return Optional.empty();
        }
    };

    record Usage(Amount bytes, Amount inodes) {}

    record Amount(long total, long used, long available) {}

    /** Empty for a volume that is no driver's, or is not mounted yet. */
    Optional<Path> path(Pod pod, String volume);

    /** Asks the driver, which may take some seconds; empty if it does not say. */
    Optional<Usage> usage(Pod pod, String volume);
}
