package org.nakhoda.apiserver.admission.certificate;

import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.CsrFixtures;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** Who may ask for which certificates, and who may approve and sign them. */
class CertificateRestrictionsTest {
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String CLIENTS = "kubernetes.io/kube-apiserver-client";

    private final TestClient admin = SharedApiServer.admin();

    private static String request(String name, String signer, String subject) throws Exception {
        return withPem(name, signer, CsrFixtures.pem(new X500Name(subject)));
    }

    private static String withPem(String name, String signer, String pem) {
        return "{metadata: {name: " + name + "}, spec: {signerName: " + signer
                + ", usages: [digital signature, client auth], request: " + CsrFixtures.field(pem) + "}}";
    }

    @Test
    void admission_sees_the_subject_however_it_is_encoded() throws Exception {
        String name = SharedApiServer.namespace();
        TestClient node = SharedApiServer.client(new UserInfo(
                "system:node:" + name, "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));
        String masters = CsrFixtures.pem(new X500Name("O=system:masters,CN=x"));
        String other = CsrFixtures.pem(new X500Name("O=system:nodes,CN=system:node:other"));

        admin.post(REQUESTS, withPem(name, CLIENTS, "some text\n" + masters))
                .refused(403, "Forbidden", "system:masters");
        admin.post(REQUESTS, request(name, CLIENTS, "O=a+O=system:masters,CN=x"))
                .refused(403, "Forbidden", "system:masters");
        node.post(REQUESTS, withPem(name, CLIENTS + "-kubelet", "some text\n" + other))
                .refused(403, "Forbidden", "can only create a node CSR with CN=system:node:" + name);
    }

    @Test
    void a_request_with_two_common_names_is_invalid() throws Exception {
        admin.post(REQUESTS, request("two", CLIENTS + "-kubelet", "O=system:nodes,CN=system:node:w,CN=somebody-else"))
                .refused(422, "Invalid", "more than one common name");
    }

    @Test
    void the_legacy_signer_takes_no_new_requests() throws Exception {
        admin.post(REQUESTS, request("legacy", "kubernetes.io/legacy-unknown", "O=system:masters,CN=x"))
                .refused(422, "Invalid", "the legacy signerName is not allowed");
    }

    @Test
    void a_signer_can_only_write_certificates() throws Exception {
        String name = SharedApiServer.namespace();
        admin.post(REQUESTS, request(name, "example.com/signer", "CN=x")).expect(201);
        String malformed = CsrFixtures.field("-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----\n");

        admin.merge(REQUESTS + "/" + name + "/status", "{status: {certificate: " + malformed + "}}")
                .refused(422, "Invalid", "not a valid X.509 certificate");
    }

    @Test
    void nobody_gets_into_the_group_that_may_do_anything() throws Exception {
        String name = SharedApiServer.namespace();

        admin.post(REQUESTS, request(name, CLIENTS, "CN=x,O=dev,O=system:masters"))
                .refused(
                        403,
                        "Forbidden",
                        "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed");
        admin.post(REQUESTS, request(name, CLIENTS, "CN=system:masters,O=dev")).expect(201);
    }

    @Test
    void a_node_asks_in_its_own_name_only() throws Exception {
        String name = SharedApiServer.namespace();
        TestClient node = SharedApiServer.client(new UserInfo(
                "system:node:" + name, "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));
        String signer = CLIENTS + "-kubelet";

        node.post(REQUESTS, request(name, signer, "CN=system:node:other,O=system:nodes"))
                .refused(403, "Forbidden", "can only create a node CSR with CN=system:node:" + name);
        node.post(REQUESTS, request(name, signer, "CN=system:node:" + name + ",O=system:nodes"))
                .expect(201);
    }

    @Test
    void a_verdict_and_a_certificate_need_the_right_to_the_signer() throws Exception {
        String name = SharedApiServer.namespace();
        admin.post(REQUESTS, request(name, CLIENTS, "CN=x")).expect(201);
        admin.post(
                        "/apis/rbac.authorization.k8s.io/v1/clusterroles",
                        "{metadata: {name: " + name
                                + "}, rules: [{apiGroups: [certificates.k8s.io], verbs: [get, patch,"
                                + " update], resources: [certificatesigningrequests, certificatesigningrequests/approval,"
                                + " certificatesigningrequests/status]}]}")
                .expect(201);
        admin.post(
                        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                        "{metadata: {name: " + name
                                + "}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole,"
                                + " name: " + name + "}, subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io,"
                                + " name: " + name + "}]}")
                .expect(201);
        TestClient clerk =
                SharedApiServer.client(new UserInfo(name, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));

        clerk.merge(
                        REQUESTS + "/" + name + "/approval",
                        "{status: {conditions: [{type: Approved, status: 'True', reason: R, message: m}]}}")
                .refused(
                        403, "Forbidden", "user not permitted to approve requests with signerName \"" + CLIENTS + "\"");
        clerk.merge(
                        REQUESTS + "/" + name + "/status",
                        "{status: {conditions: [{type: Failed, status: 'True', reason: R, message: m}]}}")
                .refused(403, "Forbidden", "user not permitted to sign requests with signerName \"" + CLIENTS + "\"");
    }
}
