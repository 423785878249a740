package org.nakhoda.apiserver.admission.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.CertificateFixtures;
import org.nakhoda.apiserver.testing.CsrFixtures;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.host.certificate.PodCertificateKey;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node requests a pod's certificate, and a signer answers. */
class PodCertificateRequestTest {
    private static final TestClient ADMIN = SharedApiServer.admin();
    private static final String NAME = SharedApiServer.namespace();
    private static final String REQUESTS =
            "/apis/certificates.k8s.io/v1/namespaces/" + NAME + "/podcertificaterequests";
    private static final TestClient NODE = node(NAME);
    private static final ObjectNode SPEC = Json.object();

    private static TestClient node(String name) {
        return SharedApiServer.client(new UserInfo(
                "system:node:" + name, "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }

    private static JsonNode create(String collection, String yaml) {
        return ADMIN.post(collection, yaml).expect(201).at("/metadata/uid");
    }

    @BeforeAll
    static void createPod() throws Exception {
        String root = "/api/v1/namespaces/" + NAME;
        SPEC.put("nodeName", NAME).set("nodeUID", create("/api/v1/nodes", "metadata: {name: " + NAME + "}"));
        SPEC.put("serviceAccountName", "web")
                .set("serviceAccountUID", create(root + "/serviceaccounts", "metadata: {name: web}"));
        SPEC.put("podName", "web").set("podUID", create(root + "/pods", """
                metadata: {name: web}
                spec:
                  nodeName: %s
                  serviceAccountName: web
                  containers: [{name: c, image: i}]
                  volumes: [{name: v, projected: {sources: [{podCertificate: {signerName: example.com/s, keyType: ED25519, keyPath: k}}]}}]
                """.formatted(NAME)));
        SPEC.put("signerName", "example.com/s")
                .put("stubPKCS10Request", PodCertificateKey.generate("ED25519").stubRequest());
    }

    @AfterAll
    static void deleteNode() {
        ADMIN.delete("/api/v1/namespaces/" + NAME + "/pods?gracePeriodSeconds=0")
                .expect(200);
        ADMIN.delete("/api/v1/nodes/" + NAME).expect(200);
    }

    private static TestClient.Answer request(ObjectNode spec) {
        return NODE.post(REQUESTS, "{\"metadata\":{\"generateName\":\"req-\"},\"spec\":" + spec + "}");
    }

    private static String newRequest() {
        return REQUESTS + "/" + request(SPEC).expect(201).at("/metadata/name").asString();
    }

    private static PublicKey requestedKey() throws Exception {
        return CertificateRequest.parse(Base64.getDecoder()
                        .decode(SPEC.path("stubPKCS10Request").asString()))
                .publicKey();
    }

    private static String issued(PublicKey key, Duration age, Duration lifetime) throws Exception {
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(age);
        ObjectNode status = Json.object()
                .put("certificateChain", CertificateFixtures.pem(key, start, lifetime, false))
                .put("notBefore", start.toString())
                .put("beginRefreshAt", start.plus(lifetime.dividedBy(2)).toString())
                .put("notAfter", start.plus(lifetime).toString());
        status.putArray("conditions")
                .addObject()
                .put("type", "Issued")
                .put("status", "True")
                .put("reason", "Signed")
                .put("lastTransitionTime", start.toString());
        return Json.object().set("status", status).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519", "RSA3072"})
    void theAgentsKeysAreAccepted(String keyType) throws Exception {
        JsonNode created = request(SPEC.deepCopy()
                        .put(
                                "stubPKCS10Request",
                                PodCertificateKey.generate(keyType).stubRequest()))
                .expect(201);

        assertThat(created.at("/spec/maxExpirationSeconds").asInt()).isEqualTo(86400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodeName",
                "nodeUID",
                "podName",
                "podUID",
                "serviceAccountName",
                "serviceAccountUID",
                "signerName"
            })
    void aNodeCannotClaimAnotherIdentityOrSigner(String field) {
        request(SPEC.deepCopy().put(field, SPEC.path(field).asString() + "x"))
                .refused(403, "Forbidden", field.equals("signerName") ? "no podCertificate volume" : field);
    }

    @Test
    void theLifetimeHasLimits() {
        request(SPEC.deepCopy().put("maxExpirationSeconds", 3599)).refused(422, "Invalid", "must be >= 3600");
        request(SPEC.deepCopy().put("maxExpirationSeconds", 7862401)).refused(422, "Invalid", "must be <= 7862400");
    }

    @Test
    void aNodeReadsOnlyItsOwnRequestsAndSignsNone() throws Exception {
        String request = newRequest();
        TestClient other = node(NAME + "-other");

        NODE.get(request).expect(200);
        NODE.get(REQUESTS + "?fieldSelector=spec.nodeName=" + NAME).expect(200);
        NODE.get(REQUESTS).expect(403);
        other.get(request).expect(403);
        other.get(REQUESTS + "?fieldSelector=spec.nodeName=" + NAME).expect(403);
        NODE.merge(request + "/status", issued(requestedKey(), Duration.ZERO, Duration.ofHours(1)))
                .expect(403);
    }

    @Test
    void theCertificateMustMatchTheRequestAndIsFinal() throws Exception {
        String status = newRequest() + "/status";
        Duration hour = Duration.ofHours(1);

        ADMIN.merge(status, issued(CsrFixtures.keys().getPublic(), Duration.ZERO, hour))
                .refused(422, "Invalid", "requested public key");
        ADMIN.merge(status, issued(requestedKey(), Duration.ZERO, Duration.ofHours(25)))
                .refused(422, "Invalid", "lifetime");
        ADMIN.merge(status, issued(requestedKey(), Duration.ZERO, Duration.ofMinutes(59)))
                .refused(422, "Invalid", "lifetime");
        ADMIN.merge(status, issued(requestedKey(), Duration.ofMinutes(6), hour))
                .refused(422, "Invalid", "status.notBefore");
        ADMIN.merge(status, issued(requestedKey(), Duration.ZERO, hour).replace("Issued", "Denied"))
                .refused(422, "Invalid", "nothing but the condition");
        ADMIN.merge(status, issued(requestedKey(), Duration.ZERO, hour)).expect(200);
        ADMIN.merge(status, issued(requestedKey(), Duration.ZERO, Duration.ofHours(2)))
                .refused(422, "Invalid", "immutable");
    }

    @Test
    void signingNeedsThePermissionForTheSigner() throws Exception {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + NAME;
        create(
                rbac + "/roles",
                "{metadata: {name: r}, rules: [{apiGroups: [certificates.k8s.io], resources: [podcertificaterequests/status], verbs: [patch]}]}");
        create(
                rbac + "/rolebindings",
                "{metadata: {name: r}, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: tenant}]}");
        TestClient tenant =
                SharedApiServer.client(new UserInfo("tenant", "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));

        tenant.merge(newRequest() + "/status", issued(requestedKey(), Duration.ZERO, Duration.ofHours(1)))
                .refused(422, "Invalid", "not permitted to sign");
    }
}
