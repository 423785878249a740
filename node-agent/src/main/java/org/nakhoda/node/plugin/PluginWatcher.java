package org.nakhoda.node.plugin;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nakhoda.node.grpc.UnixChannel;
import org.nakhoda.node.grpc.UnixSocketFile;
import org.nakhoda.node.plugin.v1.InfoRequest;
import org.nakhoda.node.plugin.v1.PluginInfo;
import org.nakhoda.node.plugin.v1.RegistrationGrpc;
import org.nakhoda.node.plugin.v1.RegistrationStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kubernetes' plugin watcher. The folder is listed twice a second, which needs no thread and misses nothing. Each socket goes its
 * own way, so that a driver that hangs holds up no other:
 *
 * <pre>
 * found --> asked, offered to the handler of its type, told the outcome --> registered --> gone
 *   ^------------- refused or silent: after a growing pause ----'
 * </pre>
 */
public final class PluginWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginWatcher.class);
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final Duration RESPONSE = Duration.ofSeconds(10);
    private static final int MOST_LOOKS_BETWEEN_TRIES = 64;

    private record Driver(String type, String name) {}

    /** Belongs to its task while it is busy, else to {@link #look}. */
    private static final class Progress {
        volatile boolean busy;
        Optional<PluginInstances> registered = Optional.empty();
        int pause = 1;
        int looksToWait;
        String fault = "";
    }

    private final Path directory;
    private final ExecutorService executor;
    private final ScheduledExecutorService timer;
    private final Map<String, PluginHandler> handlers = new ConcurrentHashMap<>();
    private final Map<Driver, PluginInstances> drivers = new ConcurrentHashMap<>();
    private final Map<UnixSocketFile, Progress> sockets = new ConcurrentHashMap<>();
    private volatile Optional<Future<?>> looking = Optional.empty();

    public PluginWatcher(Path kubeletDir, ExecutorService executor, ScheduledExecutorService timer) {
        this.directory = kubeletDir.resolve("plugins_registry");
        this.executor = executor;
        this.timer = timer;
    }

    /** @param type as drivers name it: CSIPlugin, DRAPlugin, DevicePlugin */
    public void handle(String type, PluginHandler handler) {
        handlers.put(type, handler);
    }

    /** Makes the folders that drivers mount. A node on which they cannot be made runs without drivers. */
    public void start() {
        try {
            Files.createDirectories(directory);
            Files.createDirectories(directory.resolveSibling("plugins"));
        } catch (IOException e) {
            LOG.error(
                    "Drivers cannot register in {}; set kubelet-dir to another directory: {}", directory, e.toString());
        }
        looking = Optional.of(timer.scheduleWithFixedDelay(this::look, 0, LOOK.toMillis(), TimeUnit.MILLISECONDS));
    }

    private void look() {
        Set<UnixSocketFile> present = list();
        present.forEach(socket -> sockets.computeIfAbsent(socket, found -> new Progress()));
        sockets.forEach((socket, progress) -> {
            if (progress.busy) {
                return;
            }
            boolean there = present.contains(socket);
            if (progress.registered.isPresent()) {
                PluginInstances driver = progress.registered.get();
                if (!there || (driver.several() && !UnixSocketFile.listens(socket.path()))) {
                    progress.registered = Optional.empty();
                    work(progress, () -> driver.remove(socket));
                }
            } else if (!there) {
                sockets.remove(socket);
            } else if (--progress.looksToWait <= 0) {
                work(progress, () -> greet(socket, progress));
            }
        });
    }

    private void work(Progress progress, Runnable task) {
        progress.busy = true;
        executor.execute(() -> {
            try {
                task.run();
            } finally {
                progress.busy = false;
            }
        });
    }

    private Set<UnixSocketFile> list() {
        Set<UnixSocketFile> found = new HashSet<>();
        try {
            Files.walkFileTree(directory.toRealPath(), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isOther() && !file.getFileName().toString().startsWith(".")) {
                        found.add(UnixSocketFile.of(file, attributes));
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException removedMeanwhile) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            LOG.debug("Failed to list {}: {}", directory, e.toString());
        }
        return found;
    }

    private void greet(UnixSocketFile socket, Progress progress) {
        progress.looksToWait = progress.pause;
        progress.pause = Math.min(MOST_LOOKS_BETWEEN_TRIES, 2 * progress.pause);
        if (!UnixSocketFile.listens(socket.path())) {
            return;
        }
        try (UnixChannel channel = new UnixChannel(socket.path(), executor)) {
            PluginInfo info = ask(channel).getInfo(InfoRequest.getDefaultInstance());
            RegistrationStatus.Builder outcome = RegistrationStatus.newBuilder();
            try {
                progress.registered = Optional.of(register(socket, info));
                outcome.setPluginRegistered(true);
                LOG.info("Registered the driver {} ({})", info.getName(), info.getType());
            } catch (PluginRegistrationException e) {
                outcome.setError(String.valueOf(e.getMessage()));
                complain(socket, progress, outcome.getError());
            }
            ask(channel).notifyRegistrationStatus(outcome.build());
        } catch (StatusRuntimeException e) {
            // registrars end themselves on hearing a refusal, without an answer
            if (progress.fault.isEmpty()) {
                complain(socket, progress, e.getMessage());
            }
        }
    }

    private static RegistrationGrpc.RegistrationBlockingStub ask(UnixChannel channel) {
        return RegistrationGrpc.newBlockingStub(channel.channel())
                .withDeadlineAfter(RESPONSE.toSeconds(), TimeUnit.SECONDS);
    }

    private PluginInstances register(UnixSocketFile socket, PluginInfo info) throws PluginRegistrationException {
        PluginHandler handler = handlers.get(info.getType());
        if (handler == null) {
            throw new PluginRegistrationException("type: this node supports "
                    + String.join(", ", new TreeSet<>(handlers.keySet())) + ", not \"" + info.getType() + "\"");
        }
        if (info.getName().isEmpty()) {
            throw new PluginRegistrationException("name: must not be empty");
        }
        if (!info.getEndpoint().isEmpty()
                && (!info.getEndpoint().startsWith("/") || info.getEndpoint().indexOf(0) >= 0)) {
            throw new PluginRegistrationException(
                    "endpoint: \"" + info.getEndpoint() + "\" must be the absolute path of a socket on the node");
        }
        Path endpoint = info.getEndpoint().isEmpty() ? socket.path() : Path.of(info.getEndpoint());
        PluginInstances driver = drivers.computeIfAbsent(
                new Driver(info.getType(), info.getName()), first -> new PluginInstances(handler));
        driver.add(
                socket, new RegisteredPlugin(info.getName(), endpoint, List.copyOf(info.getSupportedVersionsList())));
        return driver;
    }

    private static void complain(UnixSocketFile socket, Progress progress, String fault) {
        if (!fault.equals(progress.fault)) {
            LOG.warn("Failed to register the plugin at {}: {}", socket.path(), fault);
        }
        progress.fault = fault;
    }

    @Override
    public void close() {
        looking.ifPresent(task -> task.cancel(false));
    }
}
