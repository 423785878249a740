package org.nakhoda.apiserver.admission.certificate;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.CertificateFixtures;
import org.nakhoda.apiserver.testing.CsrFixtures;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.node.ObjectNode;

class ClusterTrustBundleTest {
    private static final String BUNDLES = "/apis/certificates.k8s.io/v1/clustertrustbundles";
    private static final String DRY_RUN = BUNDLES + "?dryRun=All";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    private final TestClient admin = SharedApiServer.admin();

    private static String certificate(boolean ca) throws Exception {
        return CertificateFixtures.pem(CsrFixtures.keys().getPublic(), Instant.now(), Duration.ofDays(1), ca);
    }

    private static String bundle(String name, String signer, String pem) {
        ObjectNode bundle = Json.object();
        bundle.putObject("metadata").put("name", name);
        bundle.putObject("spec").put("signerName", signer).put("trustBundle", pem);
        return bundle.toString();
    }

    @Test
    void aBundleHasDistinctCaCertificates() throws Exception {
        String ca = certificate(true);

        admin.post(DRY_RUN, bundle("a", "", "a comment\n" + ca + certificate(true)))
                .expect(201);
        admin.post(DRY_RUN, bundle("a", "", "nothing")).refused(422, "Invalid", "spec.trustBundle", "at least one");
        admin.post(DRY_RUN, bundle("a", "", ca + ca)).refused(422, "Invalid", "entry 1", "duplicate");
        admin.post(DRY_RUN, bundle("a", "", certificate(false))).refused(422, "Invalid", "entry 0", "not a CA");
        admin.post(DRY_RUN, bundle("a", "", ca.replace("CERTIFICATE", "PRIVATE KEY")))
                .refused(422, "Invalid", "only CERTIFICATE");
    }

    @Test
    void theNameTellsTheSigner() throws Exception {
        String ca = certificate(true);

        admin.post(DRY_RUN, bundle("example.com:s:a", "example.com/s", ca)).expect(201);
        admin.post(DRY_RUN, bundle("a", "example.com/s", ca))
                .refused(422, "Invalid", "metadata.name", "example.com:s:");
        admin.post(DRY_RUN, bundle("example.com:s:a", "", ca)).refused(422, "Invalid", "metadata.name");
    }

    @Test
    void aSignersBundleNeedsThePermissionToAttest() throws Exception {
        String name = SharedApiServer.namespace();
        admin.post(RBAC + "clusterroles", """
                metadata: {name: %s}
                rules:
                - {apiGroups: [certificates.k8s.io], resources: [clustertrustbundles], verbs: [create, patch]}
                - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [own.example/*], verbs: [attest]}
                """.formatted(name)).expect(201);
        admin.post(
                        RBAC + "clusterrolebindings",
                        "{metadata: {name: %1$s}, roleRef: {kind: ClusterRole, name: %1$s}, subjects: [{kind: User, name: %1$s}]}"
                                .formatted(name))
                .expect(201);
        TestClient user =
                SharedApiServer.client(new UserInfo(name, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));
        String ca = certificate(true);
        String foreign = "other.example:s:" + name;

        user.post(DRY_RUN, bundle("own.example:s:a", "own.example/s", ca)).expect(201);
        user.post(DRY_RUN, bundle(foreign, "other.example/s", ca)).refused(403, "Forbidden", "not permitted to attest");
        admin.post(BUNDLES, bundle(foreign, "other.example/s", ca)).expect(201);
        user.merge(BUNDLES + "/" + foreign, "{metadata: {labels: {live: 'true'}}}")
                .refused(403, "Forbidden", "not permitted to attest");
        user.merge(BUNDLES + "/" + foreign, "{metadata: {finalizers: [example.com/keep]}}")
                .expect(200);
    }
}
