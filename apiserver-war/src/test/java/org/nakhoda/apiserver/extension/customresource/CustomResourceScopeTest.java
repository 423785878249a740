package org.nakhoda.apiserver.extension.customresource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.RbacUser.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.RbacUser;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;

/** Permissions for custom resources reach neither another scope nor another kind. */
class CustomResourceScopeTest {
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private final TestClient admin = SharedApiServer.admin();
    private final RbacUser tenant = new RbacUser();
    private final String group = tenant.namespace + ".example.com";
    private final String root = "/apis/" + group + "/v1/";
    private final List<String> cleanUp = new ArrayList<>();

    private void define(String kind, String plural, String scope) {
        admin.post(DEFINITIONS, """
                metadata: {name: %2$s.%3$s}
                spec:
                  group: %3$s
                  scope: %4$s
                  names: {kind: %1$s, plural: %2$s}
                  versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object}}}]
                """.formatted(kind, plural, group, scope)).expect(201);
        cleanUp.add(DEFINITIONS + "/" + plural + "." + group);
        TestControllerManager.eventually(plural, () -> admin.get(root + plural).status() == 200);
    }

    private void createVault() {
        define("Vault", "vaults", "Cluster");
        admin.post(
                        root + "vaults",
                        "{apiVersion: " + group + "/v1, kind: Vault, metadata: {name: v, labels: {a: classified}}}")
                .expect(201);
        cleanUp.add(0, root + "vaults/v");
    }

    @AfterEach
    void deleteDefinitions() {
        cleanUp.forEach(admin::delete);
    }

    /** CVE-2019-11247. */
    @Test
    void a_role_in_a_namespace_does_not_reach_a_cluster_scoped_kind() {
        createVault();
        tenant.grant(rule("'*'", "'*'", "'*'"));
        String inNamespace = root + "namespaces/" + tenant.namespace + "/vaults";

        tenant.client.get(root + "vaults/v").expect(403);
        for (String path : List.of("", "/v", "/v/status")) {
            tenant.client.get(inNamespace + path).expect(404);
            tenant.client.merge(inNamespace + path, "{}").expect(404);
            tenant.client.delete(inNamespace + path).expect(404);
        }
    }

    /** CVE-2022-3162. */
    @Test
    void dots_as_a_namespace_do_not_reach_another_kind_of_the_group() {
        createVault();
        define("Note", "notes", "Namespaced");
        tenant.grantClusterWide(rule(group, "notes", "get, list, watch"));

        for (String namespace : List.of("..", "../vaults", ".")) {
            // as segments, because the parser of request paths rejects these already
            ApiResponse response = SharedApiServer.server()
                    .handle(new ApiRequest(
                            "GET",
                            List.of("apis", group, "v1", "namespaces", namespace, "notes"),
                            Map.of(),
                            Map.of(),
                            new byte[0],
                            new Credentials(null, null),
                            tenant.user));
            assertThat(new String(TestClient.bytes(response.body()), UTF_8)).doesNotContain("classified");
        }
    }
}
