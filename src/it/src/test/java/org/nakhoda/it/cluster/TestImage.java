package org.nakhoda.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Images that tests make of folders. */
public final class TestImage {
    private TestImage() {}

    /**
     * Writes an OCI archive.
     *
     * @param process fields of the image's {@code config}, in JSON
     * @param layers the lowest first
     */
    public static void write(Path archive, String name, String process, List<Path> layers) {
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-ec",
                """
                name=$1 architecture=$2 process=$3; shift 3
                cd $(mktemp -dp $(dirname $0)); trap 'rm -r $PWD' EXIT; mkdir -p blobs/sha256
                blob() {
                  digest=$(sha256sum $1 | cut -c-64)
                  entry=$(printf '"mediaType": "application/vnd.oci.image.%s", "digest": "sha256:%s", "size": %s' $2 $digest $(wc -c < $1))
                  mv $1 blobs/sha256/$digest
                }
                for folder; do
                  tar cf layer --sort=name -C $folder .
                  blob layer layer.v1.tar
                  layers="$layers{$entry}," digests="$digests\\"sha256:$digest\\","
                done
                printf '{"architecture": "%s", "os": "linux", "config": {%s}, "rootfs": {"type": "layers", "diff_ids": [%s]}}' \\
                  $architecture "$process" ${digests%,} > config
                blob config config.v1+json
                printf '{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json", "config": {%s}, "layers": [%s]}' \\
                  "$entry" "${layers%,}" > manifest
                blob manifest manifest.v1+json
                printf '{"schemaVersion": 2, "manifests": [{%s, "annotations": {"io.containerd.image.name": "%s"}}]}' "$entry" $name > index.json
                echo '{"imageLayoutVersion": "1.0.0"}' > oci-layout
                tar cf $0 oci-layout index.json blobs
                """,
                archive.toString(),
                name,
                System.getProperty("os.arch").replace("aarch64", "arm64"),
                process));
        layers.forEach(layer -> command.add(layer.toString()));
        new Shell(List.of(), Map.of(), archive.getParent())
                .run(command.toArray(String[]::new))
                .orFail();
    }
}
