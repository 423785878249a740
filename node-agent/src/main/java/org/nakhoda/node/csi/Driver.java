package org.nakhoda.node.csi;

import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.NodeExpandVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeGetCapabilitiesRequest;
import org.nakhoda.node.csi.grpc.NodeGetInfoRequest;
import org.nakhoda.node.csi.grpc.NodeGetInfoResponse;
import org.nakhoda.node.csi.grpc.NodeGetVolumeStatsRequest;
import org.nakhoda.node.csi.grpc.NodeGrpc;
import org.nakhoda.node.csi.grpc.NodePublishVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeStageVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeUnpublishVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeUnstageVolumeRequest;
import org.nakhoda.node.csi.grpc.VolumeUsage;
import org.nakhoda.node.grpc.UnixChannel;

/** The node service of one driver. The connection outlives the driver's restarts. */
final class Driver implements AutoCloseable {
    private static final Duration QUESTION = Duration.ofSeconds(15);

    private final Path endpoint;
    private final UnixChannel channel;
    private final Duration patience;

    /** @param patience for a call that changes something */
    Driver(Path endpoint, ExecutorService executor, Duration patience) {
        this.endpoint = endpoint;
        this.channel = new UnixChannel(endpoint, executor);
        this.patience = patience;
    }

    Path endpoint() {
        return endpoint;
    }

    NodeGetInfoResponse info() throws DriverException {
        return call("NodeGetInfo", patience, node -> node.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
    }

    Set<Ability> abilities() throws DriverException {
        return call(
                        "NodeGetCapabilities",
                        QUESTION,
                        node -> node.nodeGetCapabilities(NodeGetCapabilitiesRequest.getDefaultInstance()))
                .getCapabilitiesList()
                .stream()
                .map(capability -> capability.getRpc().getType())
                .collect(Collectors.toSet());
    }

    void stage(NodeStageVolumeRequest request) throws DriverException {
        call("NodeStageVolume", patience, node -> node.nodeStageVolume(request));
    }

    void publish(NodePublishVolumeRequest request) throws DriverException {
        call("NodePublishVolume", patience, node -> node.nodePublishVolume(request));
    }

    void expand(NodeExpandVolumeRequest request) throws DriverException {
        call("NodeExpandVolume", patience, node -> node.nodeExpandVolume(request));
    }

    void unpublish(Publication publication) throws DriverException {
        NodeUnpublishVolumeRequest request = NodeUnpublishVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setTargetPath(publication.subject().target())
                .build();
        undo("NodeUnpublishVolume", node -> node.nodeUnpublishVolume(request));
    }

    void unstage(Publication publication) throws DriverException {
        NodeUnstageVolumeRequest request = NodeUnstageVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setStagingTargetPath(publication.staging())
                .build();
        undo("NodeUnstageVolume", node -> node.nodeUnstageVolume(request));
    }

    List<VolumeUsage> usage(Publication publication) throws DriverException {
        NodeGetVolumeStatsRequest request = NodeGetVolumeStatsRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setVolumePath(publication.subject().target())
                .setStagingTargetPath(publication.staging())
                .build();
        return call("NodeGetVolumeStats", QUESTION, node -> node.nodeGetVolumeStats(request))
                .getUsageList();
    }

    /** Of a volume that the driver does not know there is nothing to undo; the caller sees whether it is still mounted. */
    private void undo(String name, Function<NodeGrpc.NodeBlockingStub, ?> call) throws DriverException {
        try {
            call(name, patience, call);
        } catch (DriverException e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    private <T> T call(String name, Duration limit, Function<NodeGrpc.NodeBlockingStub, T> call)
            throws DriverException {
        channel.retryNow();
        try {
            return call.apply(NodeGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new DriverException(name, e.getStatus());
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
