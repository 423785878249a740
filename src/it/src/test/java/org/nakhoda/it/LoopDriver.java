package org.nakhoda.it;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.nakhoda.it.cluster.GoTools;
import org.nakhoda.it.cluster.TestCluster;

/**
 * The CSI driver of {@code src/it/storage} as the pod {@code driver/driver}, with the storage class {@code loop}.
 *
 * @param disks the files behind its volumes
 */
record LoopDriver(TestCluster cluster, Path disks) {
    LoopDriver(TestCluster cluster) {
        this(
                cluster,
                TestCluster.HOME
                        .resolve("src/it/target/csi-disks")
                        .resolve(cluster.data().getFileName()));
    }

    /** Builds its programs, which takes minutes the first time. */
    String manifest() throws IOException {
        try (InputStream manifest = LoopDriver.class.getResourceAsStream("loop-driver.yaml")) {
            return new String(manifest.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("$IMAGE", Manifests.IMAGE)
                    .replace("$KUBELET", cluster.data().resolve("node/kubelet").toString())
                    .replace("$TOOLS", GoTools.of("storage").toString())
                    .replace("$DISKS", disks.toString());
        }
    }

    /** Loop devices are the machine's, and outlive a cluster. */
    void removeDisks() {
        cluster.onNode()
                .run(
                        "sh",
                        "-c",
                        "for f in $0/*; do losetup -n -O NAME -j $f | xargs -r losetup -d; done; rm -rf $0",
                        disks.toString());
    }
}
