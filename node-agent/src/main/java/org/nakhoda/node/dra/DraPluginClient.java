package org.nakhoda.node.dra;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nakhoda.node.dra.v1.ClaimsRequest;
import org.nakhoda.node.dra.v1.DRAPluginGrpc;
import org.nakhoda.node.dra.v1.PrepareResponse;
import org.nakhoda.node.dra.v1.UnprepareResponse;
import org.nakhoda.node.dra.v1alpha1.DRAResourceHealthGrpc;
import org.nakhoda.node.dra.v1alpha1.HealthReport;
import org.nakhoda.node.dra.v1alpha1.WatchHealthRequest;
import org.nakhoda.node.grpc.UnixChannel;
import org.nakhoda.node.grpc.UnixSocketFile;
import org.nakhoda.node.plugin.PluginRegistrationException;
import org.nakhoda.node.plugin.RegisteredPlugin;

/** The connection to a registered DRA driver. */
final class DraPluginClient implements AutoCloseable {
    private static final Duration CALL = Duration.ofSeconds(45);
    private static final List<String> SERVICES = List.of("v1.DRAPlugin", "v1beta1.DRAPlugin");

    private final RegisteredPlugin plugin;
    private final String service;
    private final UnixChannel channel;
    private final AtomicBoolean watching = new AtomicBoolean();

    DraPluginClient(RegisteredPlugin plugin, ExecutorService executor) throws PluginRegistrationException {
        this.plugin = plugin;
        this.service = "k8s.io.kubelet.pkg.apis.dra."
                + SERVICES.stream()
                        .filter(plugin.versions()::contains)
                        .findFirst()
                        .orElseThrow(() -> new PluginRegistrationException(
                                "supported_versions: this node supports " + SERVICES + ", not " + plugin.versions()));
        this.channel = new UnixChannel(plugin.endpoint(), executor);
    }

    boolean listens() {
        return UnixSocketFile.listens(plugin.endpoint());
    }

    List<ClaimPreparationRecord.Prepared> prepare(ClaimPreparationRecord claim) throws ResourceClaimException {
        PrepareResponse.Outcome outcome = call(DRAPluginGrpc.getNodePrepareResourcesMethod(), claim)
                .getClaimsMap()
                .get(claim.uid());
        check("prepare", claim, Optional.ofNullable(outcome).map(PrepareResponse.Outcome::getError));
        return outcome.getDevicesList().stream()
                .map(device -> new ClaimPreparationRecord.Prepared(
                        plugin.name(),
                        device.getPoolName(),
                        device.getDeviceName(),
                        device.getShareId(),
                        List.copyOf(device.getRequestNamesList()),
                        List.copyOf(device.getCdiDeviceIdsList())))
                .toList();
    }

    void unprepare(ClaimPreparationRecord claim) throws ResourceClaimException {
        UnprepareResponse.Outcome outcome = call(DRAPluginGrpc.getNodeUnprepareResourcesMethod(), claim)
                .getClaimsMap()
                .get(claim.uid());
        check("unprepare", claim, Optional.ofNullable(outcome).map(UnprepareResponse.Outcome::getError));
    }

    private void check(String verb, ClaimPreparationRecord claim, Optional<String> error)
            throws ResourceClaimException {
        String fault = error.orElse("its response does not include the claim");
        if (!fault.isEmpty()) {
            throw new ResourceClaimException("DRA driver " + plugin.name() + " failed to " + verb + " ResourceClaim "
                    + claim.name() + ": " + fault);
        }
    }

    private <R> R call(MethodDescriptor<ClaimsRequest, R> method, ClaimPreparationRecord claim)
            throws ResourceClaimException {
        ClaimsRequest request = ClaimsRequest.newBuilder()
                .addClaims(ClaimsRequest.Claim.newBuilder()
                        .setNamespace(claim.namespace())
                        .setName(claim.name())
                        .setUid(claim.uid()))
                .build();
        channel.retryNow();
        try {
            return ClientCalls.blockingUnaryCall(
                    channel.channel(),
                    method.toBuilder()
                            .setFullMethodName(service + "/" + method.getBareMethodName())
                            .build(),
                    CallOptions.DEFAULT.withDeadlineAfter(CALL.toSeconds(), TimeUnit.SECONDS),
                    request);
        } catch (StatusRuntimeException e) {
            throw new ResourceClaimException(
                    method.getBareMethodName() + " of DRA driver " + plugin.name() + " failed: " + e.getMessage());
        }
    }

    /** Does nothing while the driver reports, nor once it has said that it never will. */
    void watchHealth(Consumer<HealthReport> reports, Runnable ended) {
        if (watching.getAndSet(true)) {
            return;
        }
        DRAResourceHealthGrpc.newStub(channel.channel())
                .nodeWatchResources(WatchHealthRequest.getDefaultInstance(), new StreamObserver<>() {
                    @Override
                    public void onNext(HealthReport report) {
                        reports.accept(report);
                    }

                    @Override
                    public void onError(Throwable cause) {
                        if (Status.fromThrowable(cause).getCode() != Status.Code.UNIMPLEMENTED) {
                            onCompleted();
                        }
                    }

                    @Override
                    public void onCompleted() {
                        ended.run();
                        watching.set(false);
                    }
                });
    }

    @Override
    public void close() {
        channel.close();
    }
}
