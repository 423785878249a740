package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** The expected answers are those of CoreDNS 1.14 with kubeadm's Corefile. */
class ClusterZoneResolverTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    static final List<ServiceEntry> ENTRIES = FixedZoneSource.content(
                    List.of(
                            service("kube-system", "kube-dns", "clusterIP: 10.96.0.10"),
                            service(
                                    "shop",
                                    "web",
                                    "clusterIP: 10.96.0.50, ports: [{name: http, port: 80}, {name: quic, port: 443, protocol: UDP}]"),
                            service("shop", "plain", "clusterIP: 10.96.0.51, ports: [{port: 81}]"),
                            service("shop", "db", "clusterIP: None"),
                            service("shop", "portless", "clusterIP: None"),
                            service("shop", "idle", "clusterIP: None"),
                            service("shop", "out", "type: ExternalName, externalName: example.org"),
                            service("shop", "in", "type: ExternalName, externalName: web.shop.svc.cluster.local"),
                            service("shop", "lost", "type: ExternalName, externalName: nobody.shop.svc.cluster.local"),
                            service("shop", "ping", "type: ExternalName, externalName: pong.shop.svc.cluster.local"),
                            service("shop", "pong", "type: ExternalName, externalName: ping.shop.svc.cluster.local"),
                            service("shop", "numeric", "type: ExternalName, externalName: 192.0.2.1")),
                    List.of(
                            slice(
                                    "web",
                                    "ports: [{name: http, port: 8080}], endpoints: [{addresses: [10.244.0.5], hostname: web-0}, {addresses: [10.244.0.6]}]"),
                            slice(
                                    "db",
                                    "ports: [{name: sql, port: 5432}], endpoints: [{addresses: [10.244.0.7], hostname: db-0}, {addresses: [10.244.0.8]},"
                                            + " {addresses: [10.244.0.9], conditions: {ready: false}}]"),
                            slice("portless", "endpoints: [{addresses: [10.244.0.7]}, {addresses: ['fd00:1::']}]")),
                    ZoneBuilder.BUDGET_BYTES)
            .entries();
    static final Zone ZONE =
            new Zone(DnsNames.absolute("cluster.local"), 1, List.of("shop", "empty", "kube-system"), ENTRIES);

    /** Names are relative to the domain unless they end with a dot. A + separates the additional records. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.shop.svc              | SRV   | 0 50 80 web.shop.svc, 0 50 443 web.shop.svc + 10.96.0.50
            plain.shop.svc            | SRV   | 0 100 81 plain.shop.svc + 10.96.0.51
            _quic._udp.web.shop.svc   | SRV   | 0 100 443 web.shop.svc + 10.96.0.50
            http.tcp.web.shop.svc     | SRV   | 0 100 80 web.shop.svc + 10.96.0.50
            _quic._tcp.web.shop.svc   | SRV   | NXDOMAIN
            _http._tcp.web.shop.svc   | A     | 10.96.0.50
            _tcp.web.shop.svc         | A     | NXDOMAIN
            a.b.c.web.shop.svc        | A     | NXDOMAIN
            web-0.web.shop.svc        | A     | 10.244.0.5
            10-244-0-6.web.shop.svc   | SRV   | 0 100 8080 10-244-0-6.web.shop.svc + 10.244.0.6
            10-244-0-5.web.shop.svc   | A     | NXDOMAIN
            db.shop.svc               | SRV   | 0 50 5432 db-0.db.shop.svc, 0 50 5432 10-244-0-8.db.shop.svc + 10.244.0.7, 10.244.0.8
            db.shop.svc               | AAAA  | NODATA
            idle.shop.svc             | A     | NXDOMAIN
            portless.shop.svc         | A     | 10.244.0.7
            portless.shop.svc         | SRV   | NODATA
            fd00-1--0.portless.shop.svc | AAAA | fd00:1:0:0:0:0:0:0
            out.shop.svc              | A     | example.org.
            out.shop.svc              | CNAME | example.org.
            out.shop.svc              | SRV   | NODATA
            out.shop.svc              | TXT   | NODATA
            x.out.shop.svc            | A     | NXDOMAIN
            in.shop.svc               | A     | web.shop.svc, 10.96.0.50
            in.shop.svc               | AAAA  | NODATA
            lost.shop.svc             | A     | NODATA
            ping.shop.svc             | A     | NODATA
            numeric.shop.svc          | A     | NXDOMAIN
            web.shop.svc              | ANY   | NODATA
            empty.svc                 | A     | NODATA
            empty.pod                 | A     | NODATA
            empty.svc                 | TXT   | NXDOMAIN
            nowhere.svc               | A     | NXDOMAIN
            nowhere.svc               | SOA   | NODATA
            192-0-2-9.shop.pod        | A     | 192.0.2.9
            dns-version               | TXT   | "1.1.0"
            ns.dns                    | A     | 10.96.0.10
            cluster.local.            | NS    | kube-dns.kube-system.svc + 10.96.0.10
            cluster.local.            | SOA   | ns.dns hostmaster 1 7200 1800 86400 30
            cluster.local.            | AXFR  | REFUSED
            6.0.244.10.in-addr.arpa.  | PTR   | 10-244-0-6.web.shop.svc
            7.0.244.10.in-addr.arpa.  | PTR   | db-0.db.shop.svc, 10-244-0-7.portless.shop.svc
            9.0.244.10.in-addr.arpa.  | PTR   | forwarded
            0.244.10.in-addr.arpa.    | PTR   | forwarded
            50.0.96.10.in-addr.arpa.  | TXT   | forwarded
            """)
    void answers_as_coredns(String name, String type, String expected) {
        Name absolute = DnsNames.absolute(name.endsWith(".") ? name : name + ".cluster.local");

        assertThat(new ClusterZoneResolver(ZONE)
                        .answer(absolute, Type.value(type))
                        .map(ClusterZoneResolverTest::text)
                        .orElse("forwarded"))
                .isEqualTo(expected);
    }

    private static String text(Reply reply) {
        if (reply.answer().isEmpty()) {
            return reply.rcode() == Rcode.NOERROR ? "NODATA" : Rcode.string(reply.rcode());
        }
        return Stream.of(reply.answer(), reply.additional())
                .filter(records -> !records.isEmpty())
                .map(records -> records.stream().map(Record::rdataToString).collect(Collectors.joining(", ")))
                .collect(Collectors.joining(" + "))
                .replace(".cluster.local.", "");
    }

    private static Service service(String namespace, String name, String spec) {
        return YAML.unmarshal(
                "metadata: {namespace: %s, name: %s}\nspec: {%s}".formatted(namespace, name, spec), Service.class);
    }

    private static EndpointSlice slice(String service, String fields) {
        return YAML.unmarshal(
                "---\n{metadata: {namespace: shop, labels: {kubernetes.io/service-name: %s}}, %s}"
                        .formatted(service, fields),
                EndpointSlice.class);
    }
}
