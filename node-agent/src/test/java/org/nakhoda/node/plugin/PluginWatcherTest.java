package org.nakhoda.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.plugin.v1.InfoRequest;
import org.nakhoda.node.plugin.v1.PluginInfo;
import org.nakhoda.node.plugin.v1.RegistrationGrpc;
import org.nakhoda.node.plugin.v1.RegistrationStatus;
import org.nakhoda.node.plugin.v1.RegistrationStatusResponse;

class PluginWatcherTest {
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final AtomicInteger refusals = new AtomicInteger();

    @TempDir
    Path kubelet;

    private PluginWatcher registry;

    @BeforeEach
    void watch() {
        registry = new PluginWatcher(kubelet, executor, timer);
        registry.handle("CSIPlugin", new PluginHandler() {
            @Override
            public void register(RegisteredPlugin plugin) throws PluginRegistrationException {
                if (refusals.getAndDecrement() > 0) {
                    throw new PluginRegistrationException("not now");
                }
                heard.add("register " + plugin.endpoint().getFileName());
            }

            @Override
            public void deregister(RegisteredPlugin plugin) {
                heard.add("deregister " + plugin.endpoint().getFileName());
            }
        });
        registry.start();
    }

    @AfterEach
    void end() {
        registry.close();
        timer.shutdownNow();
        executor.shutdown();
    }

    @Test
    void aDriverStaysWhileOneOfItsInstancesDoes() throws Exception {
        UnixServer old = driver("old.sock", "CSIPlugin");
        expect("register old.sock", "taken");
        UnixServer fresh = driver("fresh.sock", "CSIPlugin");
        expect("register fresh.sock", "taken");

        // as a kill does: the socket stays, and nobody listens
        Path socket = kubelet.resolve("plugins_registry/fresh.sock");
        Files.createLink(kubelet.resolve("kept"), socket);
        fresh.close();
        Files.move(kubelet.resolve("kept"), socket);
        expect("register old.sock");

        old.close();
        expect("deregister old.sock");
    }

    @Test
    void aDriverThatIsRefusedHearsWhyAndIsAskedAgain() throws Exception {
        refusals.set(1);
        UnixServer driver = driver("a.sock", "CSIPlugin");
        expect("not now", "register a.sock", "taken");
        UnixServer other = driver("b.sock", "Toaster");
        expect("type: this node supports CSIPlugin, not \"Toaster\"");
        other.close();
        driver.close();
    }

    private void expect(String... lines) throws InterruptedException {
        for (String line : lines) {
            assertThat(heard.poll(1, TimeUnit.MINUTES)).isEqualTo(line);
        }
    }

    private UnixServer driver(String socket, String type) throws IOException {
        Path path = kubelet.resolve("plugins_registry").resolve(socket);
        return new UnixServer(path, executor, new RegistrationGrpc.RegistrationImplBase() {
            @Override
            public void getInfo(InfoRequest request, StreamObserver<PluginInfo> answer) {
                answer.onNext(PluginInfo.newBuilder()
                        .setType(type)
                        .setName("disks.example")
                        .build());
                answer.onCompleted();
            }

            @Override
            public void notifyRegistrationStatus(
                    RegistrationStatus status, StreamObserver<RegistrationStatusResponse> answer) {
                answer.onNext(RegistrationStatusResponse.getDefaultInstance());
                answer.onCompleted();
                heard.add(status.getPluginRegistered() ? "taken" : status.getError());
            }
        });
    }
}
