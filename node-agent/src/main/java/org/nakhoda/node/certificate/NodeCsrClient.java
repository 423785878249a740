package org.nakhoda.node.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.certificate.KubeletCa;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import tools.jackson.databind.JsonNode;

/** Submits CertificateSigningRequests with the node's own identity. */
public final class NodeCsrClient implements CertificateRequestWithKey.Requests {
    private final KubernetesClient client;
    private final UntypedObjectClient objects;

    public NodeCsrClient(KubernetesClient client) {
        this.client = client;
        this.objects = new UntypedObjectClient(client);
    }

    @Override
    public JsonNode create(JsonNode request) throws IOException {
        try {
            return Json.parse(client.raw(CertificateRequestWithKey.PATH, "POST", request));
        } catch (KubernetesClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The CA of serving certificates; empty until all masters run a release that has it. */
    public Optional<X509Certificate> kubeletCa() throws IOException, GeneralSecurityException {
        Optional<JsonNode> published;
        try {
            published = objects.get(
                    "/api/v1/namespaces/" + KubeletCa.CONFIG_MAP_NAMESPACE + "/configmaps/" + KubeletCa.CONFIG_MAP);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty(); // earlier releases do not have the role
            }
            throw new IOException(e.getMessage(), e);
        }
        return published.isEmpty()
                ? Optional.empty()
                : Optional.of(Pem.certificate(published
                        .get()
                        .path("data")
                        .path(KubeletCa.CONFIG_MAP_KEY)
                        .asString("")));
    }

    @Override
    public Optional<JsonNode> get(String name) throws IOException {
        try {
            return objects.get(CertificateRequestWithKey.PATH + "/" + name);
        } catch (KubernetesClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
