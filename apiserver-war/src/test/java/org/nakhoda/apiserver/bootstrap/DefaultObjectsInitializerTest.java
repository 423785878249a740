package org.nakhoda.apiserver.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.node.NodeAuthorizer;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class DefaultObjectsInitializerTest {
    private final MemoryStore store = new MemoryStore();
    private final List<String> writes = new ArrayList<>();
    private DefaultObjectsInitializer bootstrap;

    @TempDir
    Path data;

    @BeforeEach
    void cluster() throws Exception {
        Files.createDirectory(data.resolve("pki"));
        Files.writeString(data.resolve("pki/ca.crt"), "a certificate");
        bootstrap(settings("10.0.0.1"));
    }

    @Test
    void everyDefaultObjectIsInTheCatalogueAndValid() {
        bootstrap.run();

        assertThat(writes)
                .hasSizeGreaterThan(88)
                .allMatch(write -> write.startsWith("POST") || write.contains("PUT /apis/rbac"));
    }

    @Test
    void theDnsServiceHasItsOwnAddressAsEndpoint() {
        bootstrap.run();

        ResourceKey slice = new ResourceKey(KubernetesEndpointsReconciler.SLICES, "kube-system", "kube-dns-node-local");
        assertThat(Json.parse(store.get(slice).orElseThrow().json())
                        .at("/endpoints/0/addresses/0")
                        .asString())
                .isEqualTo("10.96.0.10");
    }

    @Test
    void aDnsServiceWithASelectorGetsNoFurtherEndpoint() {
        store.put("", "services", """
                {"metadata": {"namespace": "kube-system", "name": "kube-dns"}, "spec": {"selector": {"k8s-app": "kube-dns"}}}""");

        bootstrap.run();

        assertThat(writes).noneMatch(write -> write.contains("endpointslices"));
    }

    @Test
    void aSecondStartWritesNothing() {
        bootstrap.run();
        writes.clear();

        bootstrap.run();

        assertThat(writes).isEmpty();
    }

    @Test
    void theDefaultStorageClassIsMadeOnceAndThenTheAdministrators() {
        store.put("", "namespaces", "{\"metadata\":{\"name\":\"default\"}}");

        bootstrap.run();

        assertThat(writes).noneMatch(write -> write.contains("storageclasses"));
    }

    @Test
    void aNewClusterAppliesEgressPoliciesToDns() {
        bootstrap.run();

        assertThat(dnsPolicy()).isEqualTo("enforce");
    }

    @Test
    void anExistingClusterKeepsItsDnsPolicyUntilTheSettingChangesIt() {
        store.put(
                "",
                "namespaces",
                "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"kube-system\"}}");
        bootstrap.run();
        assertThat(dnsPolicy()).isEmpty();

        for (String choice : List.of("enforce", "exempt")) {
            bootstrap(Settings.of(Map.of(
                    "data-dir",
                    data.toString(),
                    "node-name",
                    "n",
                    "node-address",
                    "10.0.0.1",
                    "dns-egress-policy",
                    choice)));
            bootstrap.run();
            bootstrap(settings("10.0.0.1"));
            bootstrap.run();
            assertThat(dnsPolicy()).isEqualTo(choice);
        }
    }

    private String dnsPolicy() {
        ResourceKey system = new ResourceKey(org.nakhoda.api.meta.GroupResource.core("namespaces"), "", "kube-system");
        return Json.parse(store.get(system).orElseThrow().json())
                .path("metadata")
                .path("annotations")
                .path(DnsNetworkPolicyMode.ANNOTATION)
                .asString("");
    }

    @Test
    void aRuleThatWasTakenFromADefaultRoleComesBackUnlessTheRoleIsKeptFromIt() {
        bootstrap.run();
        edit("clusterroles", "system:kube-dns", role -> ((ArrayNode) role.path("rules")).removeAll());
        edit("clusterroles", "system:basic-user", role -> {
            ((ArrayNode) role.path("rules")).removeAll();
            role.withObject("/metadata/annotations").put(DefaultRoleBuilder.AUTOUPDATE, "false");
        });

        bootstrap.run();

        assertThat(get("clusterroles", "system:kube-dns").path("rules")).hasSize(1);
        assertThat(get("clusterroles", "system:basic-user").path("rules")).isEmpty();
    }

    @Test
    void theClustersOwnPartsMayDoTheirWorkAndNoMore() {
        bootstrap.run();
        var authorizer = new AuthorizerChain(
                List.of(new NodeAuthorizer(store, DefaultObjectsInitializer.nodeRules()), new RbacAuthorizer(store)));
        UserInfo deployments = new UserInfo(
                "system:serviceaccount:kube-system:deployment-controller", "", java.util.Set.of(), Map.of());
        UserInfo scheduler = new UserInfo("system:kube-scheduler", "", java.util.Set.of(), Map.of());
        UserInfo node = new UserInfo("system:node:n1", "", java.util.Set.of(UserInfo.GROUP_NODES), Map.of());
        UserInfo anybody = new UserInfo("x", "", java.util.Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of());

        assertThat(may(authorizer, deployments, "create", "apps", "replicasets", ""))
                .isTrue();
        assertThat(may(authorizer, deployments, "create", "", "pods", "")).isFalse();
        assertThat(may(authorizer, scheduler, "create", "", "pods", "binding")).isTrue();
        assertThat(may(authorizer, scheduler, "create", "", "pods", "")).isFalse();
        assertThat(may(authorizer, node, "patch", "", "pods", "status")).isTrue();
        assertThat(may(authorizer, node, "create", "apps", "deployments", "")).isFalse();
        assertThat(may(authorizer, node, "list", "", "secrets", "")).isFalse();
        assertThat(may(authorizer, anybody, "create", "authorization.k8s.io", "selfsubjectaccessreviews", ""))
                .isTrue();
        assertThat(may(authorizer, anybody, "list", "", "pods", "")).isFalse();
    }

    @Test
    void nodesOfAnOlderClusterLoseTheRightToReadEverySecretAndWhoElseWasBoundKeepsIt() {
        bootstrap.run();
        edit("clusterrolebindings", "system:node", binding -> {
            var subjects = binding.putArray("subjects");
            subjects.addObject()
                    .put("apiGroup", "rbac.authorization.k8s.io")
                    .put("kind", "Group")
                    .put("name", "system:nodes");
            subjects.addObject()
                    .put("apiGroup", "rbac.authorization.k8s.io")
                    .put("kind", "User")
                    .put("name", "legacy");
        });

        bootstrap.run();

        var subjects = get("clusterrolebindings", "system:node").path("subjects");
        assertThat(subjects).hasSize(1);
        assertThat(subjects.at("/0/name").asString()).isEqualTo("legacy");
    }

    @Test
    void newWorkersAreToldOfAnIpv6NetworkAsSoonAsThereIsOne() {
        bootstrap.run();
        assertThat(workerSettings().has("node-cidr-mask-ipv6")).isFalse();

        bootstrap(Settings.of(Map.of(
                "data-dir",
                data.toString(),
                "node-name",
                "n",
                "node-address",
                "10.0.0.1",
                "cluster-cidr",
                "10.244.0.0/16,fd00::/56")));
        bootstrap.run();

        assertThat(workerSettings().path("cluster-cidr").asString()).isEqualTo("10.244.0.0/16,fd00::/56");
        assertThat(workerSettings().path("node-cidr-mask-ipv6").asString()).isEqualTo("64");
    }

    private JsonNode workerSettings() {
        ResourceKey key = new ResourceKey(GroupResource.core("configmaps"), "kube-system", "nakhoda-worker-settings");
        return Json.parse(store.get(key).orElseThrow().json()).path("data");
    }

    private static boolean may(
            AuthorizerChain authorizer, UserInfo user, String verb, String group, String resource, String subresource) {
        return authorizer
                .authorize(new Attributes(user, verb, group, "v1", resource, subresource, "shop", "", true, ""))
                .allowed();
    }

    private void bootstrap(Settings settings) {
        bootstrap = new DefaultObjectsInitializer(this::write, store, BuiltinCatalogue.instance(), settings);
    }

    private Settings settings(String address) {
        return Settings.of(Map.of("data-dir", data.toString(), "node-name", "n", "node-address", address));
    }

    /** Validates like the API server and puts the object into the store. */
    private ApiResponse write(ApiRequest request) {
        writes.add(request.method() + " " + request.pathText());
        ObjectNode object = (ObjectNode) Json.parse(new String(request.body(), StandardCharsets.UTF_8));
        String apiVersion = object.path("apiVersion").asString("");
        int slash = apiVersion.indexOf('/');
        ResourceType type = BuiltinCatalogue.instance()
                .byKind(
                        slash < 0 ? "" : apiVersion.substring(0, slash),
                        apiVersion.substring(slash + 1),
                        object.path("kind").asString(""))
                .orElseThrow();
        FieldErrors errors = new FieldErrors();
        type.strategy().setDefaults(object);
        type.strategy().validate(object, errors);
        if (!errors.isEmpty()) {
            return ApiResponse.text(422, errors.causes().toString());
        }
        store.put(type.group(), type.resource().resource(), object.toString());
        return ApiResponse.json(request.method().equals("POST") ? 201 : 200, object);
    }

    private ObjectNode get(String resource, String name) {
        return (ObjectNode)
                Json.parse(store.get(key(resource, name)).orElseThrow().json());
    }

    private void edit(String resource, String name, java.util.function.Consumer<ObjectNode> change) {
        ObjectNode object = get(resource, name);
        change.accept(object);
        store.put("rbac.authorization.k8s.io", resource, object.toString());
    }

    private static ResourceKey key(String resource, String name) {
        return new ResourceKey(new org.nakhoda.api.meta.GroupResource("rbac.authorization.k8s.io", resource), "", name);
    }
}
