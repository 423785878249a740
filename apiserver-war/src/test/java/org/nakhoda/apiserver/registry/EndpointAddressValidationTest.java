package org.nakhoda.apiserver.registry;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** Endpoints cannot lead a Service's traffic to a node's loopback or link-local addresses (CVE-2021-25737). Dry runs only. */
class EndpointAddressValidationTest {
    private static final String NAMESPACE = SharedApiServer.namespace();

    private final TestClient admin = SharedApiServer.admin();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "0.0.0.0",
                "169.254.0.7",
                "224.0.0.1",
                "::1",
                "::",
                "fe80::1",
                "ff02::1",
                "ff12::1",
                "::ffff:127.0.0.1",
                "::ffff:a9fe:7",
                "0177.0.0.1"
            })
    void special_addresses_are_rejected(String ip) {
        for (String list : new String[] {"addresses", "notReadyAddresses"}) {
            admin.post(
                            "/api/v1/namespaces/" + NAMESPACE + "/endpoints?dryRun=All",
                            "{metadata: {name: kubernetes}, subsets: [{" + list + ": [{ip: '" + ip
                                    + "'}], ports: [{port: 80}]}]}")
                    .refused(422, "Invalid", list + "[0].ip");
        }
        admin.post(
                        "/apis/discovery.k8s.io/v1/namespaces/" + NAMESPACE + "/endpointslices?dryRun=All",
                        "{metadata: {name: kubernetes}, addressType: " + (ip.contains(":") ? "IPv6" : "IPv4")
                                + ", endpoints: [{addresses: ['" + ip + "']}]}")
                .refused(422, "Invalid", "addresses[0]");
    }
}
