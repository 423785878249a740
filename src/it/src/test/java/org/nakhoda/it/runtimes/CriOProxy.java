package org.nakhoda.it.runtimes;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.nakhoda.node.cri.v1.*;
import org.nakhoda.node.grpc.UnixChannel;
import org.nakhoda.node.grpc.UnixServer;

/**
 * Makes a containerd look as CRI-O does: it has no stream of events and none of containerd's own services, tells no configuration, names
 * pulled images by their digests, and wants systemd's slices as parents. These become plain control groups at the paths that systemd
 * would give them, so it needs no systemd.
 */
final class CriOProxy implements AutoCloseable {
    private static final String SLICE = ".slice";

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final UnixChannel containerd;
    private final UnixServer server;

    CriOProxy(Path socket, Path ofContainerd) throws IOException {
        containerd = new UnixChannel(ofContainerd, executor);
        server = new UnixServer(
                socket,
                executor,
                passing(RuntimeServiceGrpc.getServiceDescriptor()),
                passing(ImageServiceGrpc.getServiceDescriptor()));
    }

    private BindableService passing(ServiceDescriptor service) {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service.getName());
        service.getMethods().stream()
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .forEach(method -> add(method, definition));
        return definition::build;
    }

    @SuppressWarnings("unchecked")
    private <Q, A> void add(MethodDescriptor<Q, A> method, ServerServiceDefinition.Builder definition) {
        definition.addMethod(method, ServerCalls.asyncUnaryCall((request, answer) -> {
            try {
                A given = ClientCalls.blockingUnaryCall(
                        containerd.channel(), method, CallOptions.DEFAULT, (Q) asked(request));
                answer.onNext((A) answered(given));
                answer.onCompleted();
            } catch (StatusRuntimeException e) {
                answer.onError(e);
            }
        }));
    }

    private static Object asked(Object request) {
        if (request instanceof RunPodSandboxRequest run) {
            return run.toBuilder().setConfig(expanded(run.getConfig())).build();
        }
        if (request instanceof CreateContainerRequest create) {
            return create.toBuilder()
                    .setSandboxConfig(expanded(create.getSandboxConfig()))
                    .build();
        }
        return request;
    }

    private static PodSandboxConfig expanded(PodSandboxConfig config) {
        String slice = config.getLinux().getCgroupParent().replaceFirst(".*/", "");
        if (!slice.endsWith(SLICE)) {
            throw Status.UNKNOWN
                    .withDescription("the cgroup manager is systemd, but the parent is no slice: " + slice)
                    .asRuntimeException();
        }
        StringBuilder path = new StringBuilder();
        for (int dash = slice.indexOf('-'); dash > 0; dash = slice.indexOf('-', dash + 1)) {
            path.append('/').append(slice, 0, dash).append(SLICE);
        }
        // with a slice at its very end, containerd would take it for systemd's
        return config.toBuilder()
                .setLinux(config.getLinux().toBuilder().setCgroupParent(path + "/" + slice + "/."))
                .build();
    }

    private Object answered(Object answer) {
        if (answer instanceof VersionResponse version) {
            return version.toBuilder()
                    .setRuntimeName("cri-o")
                    .setRuntimeVersion("1.36.0")
                    .build();
        }
        if (answer instanceof RuntimeConfigResponse config) {
            return config.toBuilder()
                    .setLinux(LinuxRuntimeConfiguration.newBuilder().setCgroupDriver(CgroupDriver.SYSTEMD))
                    .build();
        }
        if (answer instanceof PullImageResponse pulled) {
            ImageStatusRequest which = ImageStatusRequest.newBuilder()
                    .setImage(ImageSpec.newBuilder().setImage(pulled.getImageRef()))
                    .build();
            return pulled.toBuilder()
                    .setImageRef(ImageServiceGrpc.newBlockingStub(containerd.channel())
                            .imageStatus(which)
                            .getImage()
                            .getRepoDigests(0))
                    .build();
        }
        return answer instanceof StatusResponse status
                ? status.toBuilder().clearInfo().build()
                : answer;
    }

    @Override
    public void close() {
        server.close();
        containerd.close();
        executor.shutdownNow();
    }
}
