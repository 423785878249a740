package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.settings.DnsSettings;
import org.nakhoda.config.settings.FreePorts;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

/** A DNS server on loopback with two Services, and a real resolver that queries it. */
abstract class DnsServerTestBase {
    final List<Service> services = new ArrayList<>();
    final List<EndpointSlice> slices = new ArrayList<>();
    final int port = FreePorts.on("127.0.0.1");
    final AtomicReference<Zone> zone = new AtomicReference<>();
    DnsServer server;
    private DnsServer outside;

    @BeforeEach
    void start() throws IOException {
        services.add(service("web", "10.96.0.50"));
        services.add(service("db", "None"));
        slices.add(new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db-1")
                .addToLabels("kubernetes.io/service-name", "db")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withName("sql")
                .withProtocol("TCP")
                .withPort(5432)
                .endPort()
                .addNewEndpoint()
                .withAddresses("10.244.0.7")
                .withHostname("db-0")
                .endEndpoint()
                .addNewEndpoint()
                .withAddresses("10.244.0.8")
                .endEndpoint()
                .addNewEndpoint()
                .withAddresses("10.244.0.9")
                .withNewConditions()
                .withReady(false)
                .endConditions()
                .endEndpoint()
                .build());
        publish();
        server = listenAt(port);
    }

    /** A server of another domain, which one with the cluster's asks as a host's name server would be. */
    DnsServer withOutside(int clusterPort) throws IOException {
        int outsidePort = FreePorts.on("127.0.0.1");
        Service many = service("many", "None");
        EndpointSliceBuilder slice = new EndpointSliceBuilder(slices.get(0)).withEndpoints();
        for (int i = 1; i <= 200; i++) {
            slice.addNewEndpoint().withAddresses("192.0.2." + i).endEndpoint();
        }
        slice.editMetadata().addToLabels("kubernetes.io/service-name", "many").endMetadata();
        outside = listenAt(
                outsidePort,
                new AtomicReference<>(zoneOf(FixedZoneSource.of(
                        "example.org", List.of(many, service("one", "192.0.2.77")), List.of(slice.build()), "shop"))));
        return listenAt(clusterPort, zone, outsidePort);
    }

    void publish() {
        zone.set(zoneOf(FixedZoneSource.of("cluster.local", services, slices, "shop")));
    }

    static Zone zoneOf(ZoneSource source) {
        return source.snapshot(List.of(), 1, source.content()).zone();
    }

    DnsServer listenAt(int port) throws IOException {
        return listenAt(port, zone);
    }

    static DnsServer listenAt(int port, AtomicReference<Zone> zone, int... upstreamPorts) throws IOException {
        List<DnsSettings.Server> upstreams = Arrays.stream(upstreamPorts)
                .mapToObj(one -> new DnsSettings.Server(IpAddress.parse("127.0.0.1"), one))
                .toList();
        DnsServer started =
                new DnsServer(zone::get, new DnsSettings(upstreams, Path.of("/nonexistent"), List.of(), List.of()));
        try {
            started.listenAt(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        } catch (IOException e) {
            started.close();
            throw e;
        }
        return started;
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        if (outside != null) {
            outside.close();
        }
    }

    List<String> ask(String name, int type, boolean tcp) throws IOException {
        return send(name, type, tcp).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    Message send(String name, int type, boolean tcp) throws IOException {
        SimpleResolver resolver = new SimpleResolver(InetAddress.getLoopbackAddress());
        resolver.setPort(port);
        resolver.setTCP(tcp);
        resolver.setTimeout(Duration.ofMinutes(1));
        return resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    }

    static Service service(String name, String clusterIp) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP(clusterIp)
                .addNewPort()
                .withName("http")
                .withProtocol("TCP")
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }
}
