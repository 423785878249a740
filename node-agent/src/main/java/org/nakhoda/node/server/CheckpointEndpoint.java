package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.Pod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.volume.PodDirectoryLayout;
import tools.jackson.databind.node.ObjectNode;

/** {@code POST /checkpoint/NAMESPACE/POD/CONTAINER}: the runtime writes a container's processes and memory into an archive, and lets it run on. */
public final class CheckpointEndpoint {
    private static final Duration USUAL_LIMIT = Duration.ofMinutes(2);

    private final PodLookup pods;
    private final PodRuntimeStateReader reader;
    private final CriClient cri;
    private final Path directory;
    private final InstantSource clock;

    public CheckpointEndpoint(
            PodLookup pods, PodRuntimeStateReader reader, CriClient cri, Path directory, InstantSource clock) {
        this.pods = pods;
        this.reader = reader;
        this.cri = cri;
        this.directory = directory;
        this.clock = clock;
    }

    /** @return JSON that names the archive */
    String make(ParsedAgentPath route) throws HttpErrorException {
        List<String> parts = route.segments();
        if (parts.size() != 3) {
            throw HttpErrorException.notFound("the path must be /checkpoint/NAMESPACE/POD/CONTAINER");
        }
        Duration limit = route.query()
                .number("timeout")
                .filter(seconds -> seconds > 0)
                .map(Duration::ofSeconds)
                .orElse(USUAL_LIMIT);
        Pod pod = pods.find(parts.get(0), parts.get(1))
                .orElseThrow(() -> HttpErrorException.notFound("pod does not exist"));
        RuntimeContainer container = reader.read(pod.getMetadata().getUid())
                .latest(parts.get(2))
                .orElseThrow(() -> HttpErrorException.notFound("container " + parts.get(2) + " does not exist"));
        Path archive = archive(directory, parts.get(0), parts.get(1), container.name(), clock.instant());
        try {
            // memory has secrets
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            cri.checkpointContainer(container.id(), archive, limit);
        } catch (IOException | CriException e) {
            throw new HttpErrorException(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    "checkpointing of " + String.join("/", parts) + " failed (" + e.getMessage()
                            + "); it needs containerd 2 or CRI-O, and criu on the node");
        }
        ObjectNode response = Json.object();
        response.putArray("items").add(archive.toString());
        return response.toString();
    }

    /** Named as the kubelet names it. */
    static Path archive(Path directory, String namespace, String pod, String container, Instant time) {
        return directory.resolve(PodDirectoryLayout.segment(
                "checkpoint-" + pod + "_" + namespace + "-" + container + "-" + Timestamps.time(time) + ".tar"));
    }
}
