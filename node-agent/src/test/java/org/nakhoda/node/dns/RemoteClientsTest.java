package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.config.settings.FreePorts;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class RemoteClientsTest extends DnsServerTestBase {
    private final int remotePort = FreePorts.on("127.0.0.1");

    private void allow(String prefix) throws IOException {
        server.serveRemote(
                Optional.of(new RemoteClients(IpAddress.parse("127.0.0.1"), List.of(IpPrefix.parse(prefix)))),
                remotePort);
    }

    private Message query(boolean tcp, Duration timeout) throws IOException {
        SimpleResolver resolver = new SimpleResolver(new InetSocketAddress("127.0.0.1", remotePort));
        resolver.setTCP(tcp);
        resolver.setTimeout(timeout);
        return resolver.send(
                Message.newQuery(Record.newRecord(Name.fromString("web.shop.svc.cluster.local."), Type.A, DClass.IN)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_the_allowed_clients_are_answered(boolean tcp) throws IOException {
        allow("192.0.2.0/24");
        assertThatThrownBy(() -> query(tcp, Duration.ofMillis(300))).isInstanceOf(IOException.class);

        allow("127.0.0.0/8");
        assertThat(query(tcp, Duration.ofMinutes(1)).getSection(Section.ANSWER))
                .extracting(Record::rdataToString)
                .containsExactly("10.96.0.50");

        assertThat(server.metrics().scrape())
                .contains("coredns_dns_responses_total{rcode=\"NOERROR\",server=\"dns://:53\",zone=\".\"} 1.0");
    }
}
