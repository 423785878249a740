package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.x509.AlternativeNames;

class ServingCertificateNamePolicyTest {
    @ParameterizedTest
    @CsvSource({
        "kubernetes, API server",
        "KUBERNETES.default, API server",
        "localhost, API server",
        "127.0.0.1, API server",
        "kubernetes.default.svc, Services",
        "kubernetes.default.svc.cluster.local, Services",
        "webhook.team.svc, Services",
        "10.96.0.1, Services",
        "10.96.7.7, Services",
        "m1, master m1",
        "10.0.0.1, master m1",
        "other, node other",
        "10.0.0.9, node other",
        "fd00:0::9, node other",
        "*.default.svc, plain host name",
        "kubernetes.default.svc., plain host name"
    })
    void aNodeDoesNotGetWhatBelongsToOthersByClaimingIt(String name, String reason) {
        assertThat(objection("w1", name))
                .hasValueSatisfying(why -> assertThat(why).contains(reason));
    }

    @Test
    void aNodeGetsItsOwnNamesAndAMasterThoseOfItsMachine() {
        for (String name : List.of("w1", "w1.example.com", "10.0.0.7", "fd00::7")) {
            assertThat(objection("w1", name)).isEmpty();
        }
        assertThat(objection("m1", "m1")).isEmpty();
        assertThat(objection("m1", "10.0.0.1")).isEmpty();
    }

    /** The node claims the name in its status and asks for it. */
    private static Optional<String> objection(String node, String name) {
        Optional<IpAddress> address = IpAddress.tryParse(name);
        return new ServingCertificateNamePolicy(
                        List.of(node(node, name), node("other", "10.0.0.9", "fd00::9")),
                        List.of(new ApiServerAddresses.Master("m1", "10.0.0.1", 1)),
                        List.of(IpPrefix.parse("10.96.0.0/12")))
                .objection(
                        node,
                        new AlternativeNames(
                                address.isPresent() ? List.of() : List.of(name),
                                address.stream().toList(),
                                List.of(),
                                List.of()));
    }

    private static Node node(String name, String... addresses) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .withAddresses(Stream.of(addresses)
                        .map(address -> new NodeAddress(address, "InternalIP"))
                        .toList())
                .endStatus()
                .build();
    }
}
