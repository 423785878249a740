package org.nakhoda.node.deviceplugin;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.node.deviceplugin.v1beta1.AllocateRequest;
import org.nakhoda.node.deviceplugin.v1beta1.AllocateResponse;
import org.nakhoda.node.deviceplugin.v1beta1.ContainerAllocateResponse;
import org.nakhoda.node.deviceplugin.v1beta1.DeviceIds;
import org.nakhoda.node.deviceplugin.v1beta1.DevicePluginGrpc;
import org.nakhoda.node.deviceplugin.v1beta1.DevicePluginOptions;
import org.nakhoda.node.deviceplugin.v1beta1.Empty;
import org.nakhoda.node.deviceplugin.v1beta1.ListAndWatchResponse;
import org.nakhoda.node.deviceplugin.v1beta1.ListedDevice;
import org.nakhoda.node.deviceplugin.v1beta1.PreStartContainerRequest;
import org.nakhoda.node.deviceplugin.v1beta1.PreferredAllocationRequest;
import org.nakhoda.node.grpc.UnixChannel;

/** The connection to one run of a device plugin. A call that fails throws {@link StatusRuntimeException}. */
final class DevicePluginClient implements AutoCloseable {
    private static final Duration GREETING = Duration.ofSeconds(10);
    private static final Duration CALL = Duration.ofSeconds(30);

    private final UnixChannel channel;
    private final DevicePluginOptions options;

    /** Waits a little for a plugin that has registered before it listens. */
    DevicePluginClient(Path socket, ExecutorService executor) {
        channel = new UnixChannel(socket, executor);
        try {
            options = within(GREETING).withWaitForReady().getDevicePluginOptions(Empty.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private DevicePluginGrpc.DevicePluginBlockingStub within(Duration limit) {
        return DevicePluginGrpc.newBlockingStub(channel.channel())
                .withDeadlineAfter(limit.toSeconds(), TimeUnit.SECONDS);
    }

    /** @param listed gets the whole list at each change, by the devices' ids */
    void watch(Consumer<List<PluginDevice>> listed, Runnable ended) {
        StreamObserver<ListAndWatchResponse> observer = new StreamObserver<>() {
            @Override
            public void onNext(ListAndWatchResponse list) {
                Map<String, PluginDevice> byId = new TreeMap<>();
                list.getDevicesList().forEach(device -> byId.put(device.getId(), offered(device)));
                listed.accept(List.copyOf(byId.values()));
            }

            @Override
            public void onError(Throwable cause) {
                ended.run();
            }

            @Override
            public void onCompleted() {
                ended.run();
            }
        };
        // or the stream would end with the registration's call, within which it is begun
        io.grpc.Context.ROOT.run(
                () -> DevicePluginGrpc.newStub(channel.channel()).listAndWatch(Empty.getDefaultInstance(), observer));
    }

    private static PluginDevice offered(ListedDevice device) {
        return new PluginDevice(
                device.getId(),
                device.getHealth().equals("Healthy"),
                device.getTopology().getNodesList().stream()
                        .map(node -> (int) node.getId())
                        .filter(node -> node >= 0)
                        .collect(Collectors.toSet()));
    }

    List<String> preferred(DeviceSelection.Shortlist shortlist) {
        if (!options.getGetPreferredAllocationAvailable() || !shortlist.leavesAChoice()) {
            return List.of();
        }
        PreferredAllocationRequest request = PreferredAllocationRequest.newBuilder()
                .addContainerRequests(PreferredAllocationRequest.Choice.newBuilder()
                        .addAllAvailable(shortlist.taken())
                        .addAllAvailable(shortlist.candidates())
                        .addAllMustInclude(shortlist.taken())
                        .setSize(shortlist.count()))
                .build();
        return within(CALL).getPreferredAllocation(request).getContainerResponsesList().stream()
                .flatMap(ids -> ids.getIdsList().stream())
                .toList();
    }

    ContainerAllocateResponse allocate(Set<String> ids) {
        AllocateResponse response = within(CALL)
                .allocate(AllocateRequest.newBuilder()
                        .addContainerRequests(DeviceIds.newBuilder().addAllIds(ids))
                        .build());
        if (response.getContainerResponsesCount() == 0) {
            throw io.grpc.Status.INTERNAL
                    .withDescription("the Allocate response contains no container")
                    .asRuntimeException();
        }
        return response.getContainerResponses(0);
    }

    boolean wantsPreStart() {
        return options.getPreStartRequired();
    }

    void preStart(Set<String> ids) {
        within(CALL)
                .preStartContainer(
                        PreStartContainerRequest.newBuilder().addAllIds(ids).build());
    }

    @Override
    public void close() {
        channel.close();
    }
}
