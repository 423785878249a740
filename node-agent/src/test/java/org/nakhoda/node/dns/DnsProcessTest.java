package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.settings.DnsSettings;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.host.process.ProcessRef;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The agent's publisher and the DNS process, with the real file and real sockets between them and a resolver. */
class DnsProcessTest {
    private static final List<IpAddress> LOOPBACK = List.of(IpAddress.parse("127.0.0.1"));
    private static final DnsSettings SETTINGS =
            new DnsSettings(List.of(), Path.of("/nonexistent"), List.of(), List.of());
    private static final ProcessRef SELF =
            ProcessRef.of(ProcessHandle.current().pid()).orElseThrow();

    private final int port = FreePorts.on("127.0.0.1");
    private volatile String clusterIp = "10.96.0.50";
    private final Semaphore written = new Semaphore(0);
    private DnsFiles files;
    private ZoneSource source;

    @BeforeEach
    void files(@TempDir Path directory) throws IOException {
        files = DnsFiles.of(directory.resolve("zone"), directory);
        files.started().write(SELF);
    }

    @Test
    @Timeout(60)
    void changes_are_served_and_the_last_state_outlives_the_agent() throws IOException, InterruptedException {
        try (DnsProcess process = process(SELF)) {
            process.refresh();
            assertThat(files.isServed()).as("before there is a zone").isFalse();
            try (ZonePublisher agent = agent()) {
                agent.serveAt(LOOPBACK);
                process.refresh();
                assertThat(lookUp()).isEqualTo("10.96.0.50");

                clusterIp = "10.96.0.51";
                updateService();
                written.acquire(2);
                process.refresh();
                assertThat(lookUp()).isEqualTo("10.96.0.51");
            }
        }
        clusterIp = "10.96.0.99";
        try (ZonePublisher withoutApi = agent();
                DnsProcess restarted = process(SELF)) {
            updateService();
            restarted.refresh();
            assertThat(lookUp()).isEqualTo("10.96.0.51");
        }
    }

    @Test
    void a_process_is_needed_until_its_successor_listens_or_the_node_is_shut_down() throws IOException {
        publish();
        ProcessRef older = new ProcessRef(SELF.pid(), SELF.startTicks() - 1);
        files.started().write(older);
        try (DnsProcess successor = process(SELF)) {
            try (DnsProcess predecessor = process(older)) {
                predecessor.refresh();
                files.started().write(SELF);
                assertThat(predecessor.isNeeded()).isTrue();

                successor.refresh();

                assertThat(predecessor.isNeeded()).isFalse();
            }
            assertThat(lookUp()).isEqualTo("10.96.0.50");
            assertThat(successor.isNeeded()).isTrue();
            files.started().delete();
            assertThat(successor.isNeeded()).isFalse();
        }
    }

    @Test
    void a_taken_port_is_reported_until_it_is_free() throws IOException {
        publish();
        try (DnsProcess process = process(SELF)) {
            try (DatagramSocket other = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                assertThat(process.tryRefresh()).isFalse();
                assertThat(files.error().orElseThrow()).contains("127.0.0.1:" + other.getLocalPort(), "ss -lntup");
            }
            assertThat(process.tryRefresh()).isTrue();
            assertThat(files.error()).isEmpty();
            assertThat(files.isServed()).isTrue();
        }
    }

    @Test
    void the_file_keeps_the_whole_zone() throws IOException {
        ZoneSnapshot written = new ZoneSnapshot(
                List.of(IpAddress.parse("10.96.0.10"), IpAddress.parse("fd00:96::a")),
                DnsNames.absolute("cluster.local"),
                7,
                List.of("shop"),
                ClusterZoneResolverTest.ENTRIES);

        written.write(files.zone());

        assertThat(ZoneSnapshot.read(files.zone())).isEqualTo(written);
    }

    @Test
    void a_damaged_file_leaves_the_previous_zone_in_place() throws IOException {
        publish();
        try (DnsProcess process = process(SELF)) {
            process.refresh();
            Path cut = Files.write(
                    files.zone().resolveSibling("cut"), Arrays.copyOf(Files.readAllBytes(files.zone()), 60));
            Files.move(cut, files.zone(), StandardCopyOption.REPLACE_EXISTING);

            assertThatThrownBy(process::refresh).hasMessageEndingWith("is corrupt");

            assertThat(lookUp()).isEqualTo("10.96.0.50");
        }
    }

    private DnsProcess process(ProcessRef self) {
        return new DnsProcess(files, SETTINGS, port, self);
    }

    private void publish() throws IOException {
        try (ZonePublisher agent = agent()) {
            agent.serveAt(LOOPBACK);
        }
    }

    private ZonePublisher agent() {
        source = FixedZoneSource.of("cluster.local", List.of(web()), List.of());
        return new ZonePublisher(source, files.zone(), warnings -> written.release());
    }

    private void updateService() {
        Optional<Service> web = Optional.of(web());
        source.setService(new ObjectName("shop", "web"), web, () -> web);
    }

    private Service web() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withClusterIP(clusterIp)
                .endSpec()
                .build();
    }

    private String lookUp() throws IOException {
        SimpleResolver resolver = new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        resolver.setTimeout(Duration.ofMinutes(1));
        return resolver.send(QueryCacheKey.of(DnsNames.absolute("web.shop.svc.cluster.local"), Type.A)
                        .toQuery(1, 512))
                .getSection(Section.ANSWER)
                .get(0)
                .rdataToString();
    }
}
