package org.nakhoda.node.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.metrics.ProcessMetrics;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.DnsSettings;
import org.nakhoda.config.settings.MetricsSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.host.process.ProcessRef;
import org.nakhoda.node.http.MetricsServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process that answers a node's DNS queries. It serves the file that the agent's {@link ZonePublisher} writes and needs neither the
 * agent nor the API. Its successor, of another release or with other settings, shares the port with it, so a handover has no gap.
 *
 * <pre>
 * WAITING --zone read and port bound--> LISTENING --a newer process listens, or the node is shut down--> ENDED
 * </pre>
 */
public final class DnsProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsProcess.class);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Backoff RETRY = new Backoff(POLL, Duration.ofSeconds(1));

    private final DnsFiles files;
    private final int port;
    private final ProcessRef self;
    private final DnsServer server;

    /** Set before the server listens. */
    private volatile Zone zone;

    private List<InetSocketAddress> addresses = List.of();
    private List<Object> readVersion = List.of();
    private List<Object> remoteVersion = List.of();
    private boolean listening;
    private String lastError = "";

    DnsProcess(DnsFiles files, DnsSettings settings, int port, ProcessRef self) {
        this.files = files;
        this.port = port;
        this.self = self;
        this.server = new DnsServer(() -> zone, settings);
    }

    /** Returns when this process is no longer needed. */
    public static void run(Settings settings) throws IOException, InterruptedException {
        // opens every JAR, so that an upgrade that replaces them does not affect this process
        Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"));
        ProcessRef self = ProcessRef.of(ProcessHandle.current().pid()).orElseThrow();
        DnsFiles files = DnsFiles.of(new DataDirectoryLayout(settings.dataDir()));
        try (DnsProcess process = new DnsProcess(files, settings.dns(), DnsSettings.PORT, self)) {
            MetricRegistry metrics = process.server.metrics();
            ProcessMetrics.register(metrics);
            Optional<MetricsServer> metricsServer = settings.metrics()
                    .nodeAddress()
                    .map(address ->
                            new MetricsServer(address, MetricsSettings.DNS_PORT, Map.of("/metrics", metrics::scrape)));
            try {
                process.serve();
            } finally {
                metricsServer.ifPresent(MetricsServer::close);
            }
        }
    }

    private void serve() throws IOException, InterruptedException {
        Files.deleteIfExists(files.errorFile());
        RetryDelays retries = new RetryDelays(RETRY);
        while (isNeeded()) {
            if (tryRefresh()) {
                retries.reset();
                Thread.sleep(POLL.toMillis());
            } else {
                Thread.sleep(retries.next().toMillis());
            }
        }
        LOG.info("Process {} is exiting: another process has taken over, or the node is shutting down", self.pid());
    }

    /** Like {@link #refresh}, but reports a failure to the log and to {@code nakhoda status}, once for as long as it lasts. */
    boolean tryRefresh() {
        try {
            refresh();
            if (!lastError.isEmpty()) {
                Files.deleteIfExists(files.errorFile());
                lastError = "";
            }
            return true;
        } catch (IOException e) {
            report(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void report(String error) {
        if (!error.equals(lastError)) {
            lastError = error;
            LOG.warn("Failed to serve the current zone, retrying: {}", error);
            try {
                PrivateFiles.write(files.errorFile(), error);
            } catch (IOException e) {
                LOG.warn("Failed to write {}: {}", files.errorFile(), e.getMessage());
            }
        }
    }

    boolean isNeeded() {
        boolean succeeded = files.started()
                        .read()
                        .filter(last -> last.startTicks() > self.startTicks())
                        .isPresent()
                && files.isServed();
        return !succeeded && !files.started().isAbsent();
    }

    /** Serves what the file says now. If it is missing or unreadable, the previous zone stays. */
    void refresh() throws IOException {
        try {
            List<Object> version = version(files.zone());
            if (!version.equals(readVersion)) {
                ZoneSnapshot snapshot = ZoneSnapshot.read(files.zone());
                zone = snapshot.zone();
                addresses = snapshot.addresses().stream()
                        .map(address -> new InetSocketAddress(address.toInetAddress(), port))
                        .toList();
                readVersion = version;
            }
        } catch (NoSuchFileException e) {
            return; // no agent has reached the API yet
        }
        server.listenAt(addresses);
        if (!listening && !files.isServed()) {
            files.listening().write(self);
            listening = true;
            LOG.info("Process {} serves cluster DNS at {}", self.pid(), addresses);
        }
        refreshRemoteClients();
    }

    private void refreshRemoteClients() throws IOException {
        Path file = RemoteClients.file(files);
        List<Object> version = Files.exists(file) ? version(file) : List.of();
        if (!version.equals(remoteVersion)) {
            server.serveRemote(
                    version.isEmpty() ? Optional.empty() : Optional.of(RemoteClients.read(files)),
                    KubeDnsEndpointSlice.REMOTE_PORT);
            remoteVersion = version;
        }
    }

    private static List<Object> version(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return List.of(attributes.fileKey(), attributes.lastModifiedTime());
    }

    @Override
    public void close() {
        server.close();
    }
}
