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

/** A client for the node service of one CSI driver. The connection outlives the driver's restarts. */
final class CsiNodeClient implements AutoCloseable {
    private static final Duration QUESTION = Duration.ofSeconds(15);

    private final Path endpoint;
    private final UnixChannel channel;
    private final Duration timeout;

    /** @param timeout for a call that changes something */
    CsiNodeClient(Path endpoint, ExecutorService executor, Duration timeout) {
        this.endpoint = endpoint;
        this.channel = new UnixChannel(endpoint, executor);
        this.timeout = timeout;
    }

    Path endpoint() {
        return endpoint;
    }

    NodeGetInfoResponse info() throws CsiDriverException {
        return call("NodeGetInfo", timeout, node -> node.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
    }

    Set<Ability> abilities() throws CsiDriverException {
        return call(
                        "NodeGetCapabilities",
                        QUESTION,
                        node -> node.nodeGetCapabilities(NodeGetCapabilitiesRequest.getDefaultInstance()))
                .getCapabilitiesList()
                .stream()
                .map(capability -> capability.getRpc().getType())
                .collect(Collectors.toSet());
    }

    void stage(NodeStageVolumeRequest request) throws CsiDriverException {
        call("NodeStageVolume", timeout, node -> node.nodeStageVolume(request));
    }

    void publish(NodePublishVolumeRequest request) throws CsiDriverException {
        call("NodePublishVolume", timeout, node -> node.nodePublishVolume(request));
    }

    void expand(NodeExpandVolumeRequest request) throws CsiDriverException {
        call("NodeExpandVolume", timeout, node -> node.nodeExpandVolume(request));
    }

    void unpublish(VolumePublication publication) throws CsiDriverException {
        NodeUnpublishVolumeRequest request = NodeUnpublishVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setTargetPath(publication.subject().target())
                .build();
        undo("NodeUnpublishVolume", node -> node.nodeUnpublishVolume(request));
    }

    void unstage(VolumePublication publication) throws CsiDriverException {
        NodeUnstageVolumeRequest request = NodeUnstageVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setStagingTargetPath(publication.staging())
                .build();
        undo("NodeUnstageVolume", node -> node.nodeUnstageVolume(request));
    }

    List<VolumeUsage> usage(VolumePublication publication) throws CsiDriverException {
        NodeGetVolumeStatsRequest request = NodeGetVolumeStatsRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setVolumePath(publication.subject().target())
                .setStagingTargetPath(publication.staging())
                .build();
        return call("NodeGetVolumeStats", QUESTION, node -> node.nodeGetVolumeStats(request))
                .getUsageList();
    }

    /** Of a volume that the driver does not know there is nothing to undo; the caller sees whether it is still mounted. */
    private void undo(String name, Function<NodeGrpc.NodeBlockingStub, ?> call) throws CsiDriverException {
        try {
            call(name, timeout, call);
        } catch (CsiDriverException e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    private <T> T call(String name, Duration limit, Function<NodeGrpc.NodeBlockingStub, T> call)
            throws CsiDriverException {
        channel.retryNow();
        try {
            return call.apply(NodeGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new CsiDriverException(name, e.getStatus());
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
