package org.nakhoda.node.deviceplugin;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.nakhoda.node.deviceplugin.v1beta1.Empty;
import org.nakhoda.node.deviceplugin.v1beta1.RegisterRequest;
import org.nakhoda.node.deviceplugin.v1beta1.RegistrationGrpc;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.plugin.PluginRegistrationException;
import org.nakhoda.node.plugin.RegisteredPlugin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code device-plugins/kubelet.sock}, where device plugins register. */
public final class DevicePluginRegistrationServer extends RegistrationGrpc.RegistrationImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(DevicePluginRegistrationServer.class);

    private final Path directory;
    private final DeviceInventory inventory;

    private DevicePluginRegistrationServer(Path directory, DeviceInventory inventory) {
        this.directory = directory;
        this.inventory = inventory;
    }

    public static Path socket(Path kubeletDir) {
        return kubeletDir.resolve("device-plugins/kubelet.sock");
    }

    /** Removes the folder's sockets first: by the loss of theirs, or by the new {@code kubelet.sock}, plugins know to register again. */
    public static UnixServer open(Path kubeletDir, DeviceInventory inventory, ExecutorService executor)
            throws IOException {
        Path socket = socket(kubeletDir);
        Path directory = Files.createDirectories(socket.getParent());
        UnixServer.requireUnused(socket);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (isSocket(file)) {
                    Files.deleteIfExists(file);
                }
            }
        }
        return new UnixServer(socket, executor, new DevicePluginRegistrationServer(directory, inventory));
    }

    private static boolean isSocket(Path file) {
        return !Files.isRegularFile(file) && !Files.isDirectory(file) && !Files.isSymbolicLink(file);
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<Empty> response) {
        try {
            inventory.register(new RegisteredPlugin(
                    request.getResourceName(), endpoint(request.getEndpoint()), List.of(request.getVersion())));
            LOG.info("Registered the device plugin for {}", request.getResourceName());
            response.onNext(Empty.getDefaultInstance());
            response.onCompleted();
        } catch (PluginRegistrationException e) {
            LOG.warn("Rejected the device plugin for {}: {}", request.getResourceName(), e.getMessage());
            response.onError(
                    Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    private Path endpoint(String name) throws PluginRegistrationException {
        Path socket = Path.of(directory.toString(), name.replace('\0', '?')).normalize();
        if (!socket.startsWith(directory.normalize()) || Files.isDirectory(socket)) {
            throw new PluginRegistrationException(
                    "endpoint: \"" + name + "\" must be the name of a socket in " + directory);
        }
        return socket;
    }
}
