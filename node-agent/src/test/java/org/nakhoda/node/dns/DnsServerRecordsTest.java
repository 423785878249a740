package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The records that the DNS server returns for Services, endpoints and pods. */
class DnsServerRecordsTest extends DnsServerTestBase {
    @Test
    void a_service_has_its_cluster_address_over_udp_and_tcp() throws IOException {
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, true)).containsExactly("10.96.0.50");
    }

    @Test
    void names_are_looked_up_whatever_their_case() throws IOException {
        assertThat(ask("WEB.Shop.svc.Cluster.Local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    @Test
    void a_headless_service_has_the_addresses_of_its_ready_endpoints() throws IOException {
        assertThat(ask("db.shop.svc.cluster.local.", Type.A, false))
                .containsExactlyInAnyOrder("10.244.0.7", "10.244.0.8");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
    }

    @Test
    void named_ports_have_service_records() throws IOException {
        assertThat(ask("_http._tcp.web.shop.svc.cluster.local.", Type.SRV, false))
                .containsExactly("0 100 80 web.shop.svc.cluster.local.");
        assertThat(ask("_sql._tcp.db.shop.svc.cluster.local.", Type.SRV, false))
                .containsExactlyInAnyOrder(
                        "0 50 5432 db-0.db.shop.svc.cluster.local.", "0 50 5432 10-244-0-8.db.shop.svc.cluster.local.");
    }

    @Test
    void an_address_leads_back_to_its_name() throws IOException {
        assertThat(ask("50.0.96.10.in-addr.arpa.", Type.PTR, false)).containsExactly("web.shop.svc.cluster.local.");
    }

    @Test
    void a_pod_address_is_a_name_in_a_namespace_that_exists() throws IOException {
        assertThat(ask("10-244-0-7.shop.pod.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
        assertThat(send("10-244-0-7.nowhere.pod.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void ipv6_addresses_are_found_and_lead_back_as_those_of_ipv4() throws IOException {
        services.get(0).getSpec().setClusterIPs(List.of("10.96.0.50", "fd00:96::50"));
        slices.add(new EndpointSliceBuilder(slices.get(0))
                .withAddressType("IPv6")
                .withEndpoints()
                .addNewEndpoint()
                .withAddresses("fd00:10:244::7")
                .withHostname("db-0")
                .endEndpoint()
                .build());
        publish();

        assertThat(ask("web.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:96:0:0:0:0:0:50");
        assertThat(ask("db.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask(ReverseMap.fromAddress("fd00:96::50").toString(), Type.PTR, false))
                .containsExactly("web.shop.svc.cluster.local.");
        assertThat(ask(ReverseMap.fromAddress("fd00:10:244::7").toString(), Type.PTR, false))
                .containsExactly("db-0.db.shop.svc.cluster.local.");
        assertThat(ask("fd00-10-244--7.shop.pod.cluster.local.", Type.AAAA, false))
                .containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask("fd00-99--7.shop.pod.cluster.local.", Type.AAAA, false)).containsExactly("fd00:99:0:0:0:0:0:7");
    }

    @Test
    void what_exists_without_such_a_record_is_empty_and_what_does_not_exist_says_so() throws IOException {
        Message empty = send("web.shop.svc.cluster.local.", Type.AAAA, false);
        Message branch = send("shop.svc.cluster.local.", Type.A, false);
        Message missing = send("nobody.shop.svc.cluster.local.", Type.A, false);

        assertThat(empty.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(empty.getSection(Section.ANSWER)).isEmpty();
        assertThat(empty.getSection(Section.AUTHORITY)).hasSize(1);
        assertThat(branch.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(missing.getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void a_change_is_seen_by_the_next_query() throws IOException {
        assertThat(send("late.shop.svc.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);

        services.add(service("late", "10.96.0.60"));
        publish();

        assertThat(ask("late.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.60");
    }

    @Test
    void without_a_name_server_foreign_names_fail_and_cluster_names_do_not() throws IOException {
        assertThat(send("example.org.", Type.A, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    @Test
    void a_name_outside_that_a_service_stands_for_comes_with_its_addresses() throws IOException {
        Service alias = service("alias", null);
        alias.getSpec().setType("ExternalName");
        alias.getSpec().setExternalName("one.shop.svc.example.org");
        Service twice = service("twice", null);
        twice.getSpec().setType("ExternalName");
        twice.getSpec().setExternalName("alias.shop.svc.cluster.local");
        Service lost = service("lost", null);
        lost.getSpec().setType("ExternalName");
        lost.getSpec().setExternalName("nobody.example.org");
        services.addAll(List.of(alias, twice, lost));
        publish();
        server.close();
        server = withOutside(port);

        assertThat(ask("alias.shop.svc.cluster.local.", Type.A, false))
                .containsExactly("one.shop.svc.example.org.", "192.0.2.77");
        assertThat(ask("twice.shop.svc.cluster.local.", Type.A, true))
                .containsExactly("alias.shop.svc.cluster.local.", "one.shop.svc.example.org.", "192.0.2.77");
        assertThat(ask("alias.shop.svc.cluster.local.", Type.CNAME, false))
                .containsExactly("one.shop.svc.example.org.");
        assertThat(ask("lost.shop.svc.cluster.local.", Type.A, false)).containsExactly("nobody.example.org.");
    }

    @Test
    void a_name_with_a_malformed_address_is_nobodys() throws IOException {
        for (String name : List.of("10-244-0-01", "10-244-0-", "10-244-0-256", "10-244-0", "010-244-0-1")) {
            assertThat(send(name + ".shop.pod.cluster.local.", Type.A, false).getRcode())
                    .as(name)
                    .isEqualTo(Rcode.NXDOMAIN);
        }
    }

    @Test
    void what_dns_cannot_hold_costs_no_other_records() throws IOException {
        String longest = "p".repeat(63);
        Service ported = service("ported", "10.96.0.61");
        ported.getSpec().getPorts().get(0).setName(longest);
        Service external = service("external", null);
        external.getSpec().setType("ExternalName");
        external.getSpec().setExternalName("x".repeat(64) + ".example.org");
        services.addAll(List.of(ported, external, service("broken", "10.96.0"), service("after", "10.96.0.62")));
        publish();

        assertThat(ask("ported.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.61");
        assertThat(ask("after.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.62");
        assertThat(ask("_http._tcp.after.shop.svc.cluster.local.", Type.SRV, false))
                .hasSize(1);
        assertThat(send("external.shop.svc.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }
}
