package org.nakhoda.bench.cluster;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.host.certificate.CertificateDeniedException;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.KeyWithCertificate;
import org.nakhoda.host.certificate.NodeCertificateType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Gets each simulated node its own client certificate, by approving a CertificateSigningRequest as an administrator. */
final class NodeCertificates implements CertificateRequestWithKey.Requests {
    private static final String PATH = CertificateRequestWithKey.PATH;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ApiClient admin;

    NodeCertificates(ApiClient admin) {
        this.admin = admin;
    }

    KeyWithCertificate issue(String node)
            throws IOException, GeneralSecurityException, InterruptedException, CertificateDeniedException {
        return CertificateRequestWithKey.of(NodeCertificateType.CLIENT, node, List.of())
                .place(this, TIMEOUT);
    }

    @Override
    public JsonNode create(JsonNode request) {
        ObjectNode created = (ObjectNode) admin.send("create certificatesigningrequests", PATH, request.toString())
                .join()
                .json();
        created.withObjectProperty("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Approved")
                .put("status", "True")
                .put("reason", "Benchmark");
        ApiClient.Response approved = admin.send(
                        "update certificatesigningrequests/approval",
                        PATH + "/" + created.at("/metadata/name").asString() + "/approval",
                        created.toString())
                .join();
        // After a conflict, the cluster has approved the request itself.
        return approved.status() == 409 ? created : approved.json();
    }

    @Override
    public Optional<JsonNode> get(String name) {
        return Optional.of(admin.send("get certificatesigningrequests", PATH + "/" + name, null)
                .join()
                .json());
    }
}
