package org.nakhoda.it.addons;

import java.io.IOException;

/** SeaweedFS as an S3 server on the node. */
final class ObjectStore {
    static final String ACCESS_KEY = "addons";
    static final String SECRET_KEY = "addons-secret";

    private final AddonCluster cluster;
    private boolean started;

    ObjectStore(AddonCluster cluster) {
        this.cluster = cluster;
    }

    String endpoint() {
        return cluster.address() + ":8333";
    }

    void createBucket(String name) throws IOException {
        if (!started) {
            cluster.start(
                    "seaweedfs",
                    "env AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s %s server -s3 -ip=%s -dir=%s -master.volumeSizeLimitMB=64 -volume.max=100"
                            .formatted(
                                    ACCESS_KEY,
                                    SECRET_KEY,
                                    Programs.onPath("weed"),
                                    cluster.address(),
                                    cluster.newFolder()));
            started = true;
        }
        cluster.await(() -> put(name, ""));
    }

    void put(String path, String content) {
        cluster.run(
                "curl -sSf --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 -u %s:%s -H x-amz-content-sha256:UNSIGNED-PAYLOAD -H Content-Type:text/plain -X PUT --data-binary '%s' http://%s/%s",
                ACCESS_KEY, SECRET_KEY, content, endpoint(), path);
    }
}
