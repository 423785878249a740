package org.nakhoda.apiserver.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.CompiledRbacPolicy;
import org.nakhoda.apiserver.security.authz.RbacRule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Everything that untrusted callers get beyond Kubernetes' default roles. A new grant must be added here on purpose. */
class DefaultPermissionsTest {
    private static final CompiledRbacPolicy KUBERNETES = policy(DefaultRoles.all().stream());
    private static final CompiledRbacPolicy OURS = policy(Stream.of(
                    DefaultRoles.all(),
                    ComponentRoles.roles(),
                    ComponentRoles.bindings(),
                    ControllerRoles.roles(),
                    ControllerRoles.bindings())
            .flatMap(List::stream));

    private static CompiledRbacPolicy policy(Stream<ObjectNode> objects) {
        Map<ResourceKey, JsonNode> byKey = new HashMap<>();
        objects.forEach(object -> byKey.put(
                new ResourceKey(
                        new GroupResource(
                                CompiledRbacPolicy.GROUP,
                                JsonTreeAccessors.text(object, "kind").toLowerCase(Locale.ROOT) + "s"),
                        JsonTreeAccessors.text(object, "metadata", "namespace"),
                        JsonTreeAccessors.text(object, "metadata", "name")),
                object));
        return new CompiledRbacPolicy(byKey);
    }

    /** One line for each resource or path of a rule that Kubernetes' rules do not cover. */
    private static Set<String> beyond(List<RbacRule> ours, List<RbacRule> kubernetes) {
        Set<String> lines = new TreeSet<>();
        for (RbacRule rule : ours) {
            if (!rule.coveredBy(kubernetes)) {
                String rest = " " + new TreeSet<>(rule.verbs())
                        + (rule.resourceNames().isEmpty() ? "" : " " + rule.resourceNames());
                rule.nonResourceUrls().forEach(url -> lines.add(url + rest));
                rule.apiGroups().forEach(group -> rule.resources()
                        .forEach(resource -> lines.add(new GroupResource(group, resource) + rest)));
            }
        }
        return lines;
    }

    private static Set<String> addedFor(String group) {
        UserInfo user = new UserInfo("somebody", "", Set.of(group), Map.of());
        return beyond(OURS.rulesOf(user, "kube-system"), KUBERNETES.rulesOf(user, "kube-system"));
    }

    private static List<RbacRule> role(CompiledRbacPolicy policy, String name) {
        return policy.role(Json.object().put("kind", "ClusterRole").put("name", name), "")
                .orElseThrow();
    }

    @Test
    void nodes_also_read_what_kube_proxy_coredns_and_a_policy_engine_read() {
        assertThat(addedFor(UserInfo.GROUP_NODES))
                .containsExactly(
                        "certificaterevocations.nakhoda.org [list, watch]",
                        "certificatesigningrequests/selfnodeclient.certificates.k8s.io [create]",
                        "endpoints [list, watch]",
                        "endpointslices.discovery.k8s.io [list, watch]",
                        "events [create, patch, update]",
                        "events.events.k8s.io [create, patch, update]",
                        "issuedcertificates.nakhoda.org [list, watch]",
                        "namespaces [list, watch]",
                        "networkpods.nakhoda.org [list, watch]",
                        "networkpolicies.networking.k8s.io [list, watch]",
                        "nodes [get, list, watch]",
                        "servicecidrs.networking.k8s.io [list, watch]",
                        "services [list, watch]");
    }

    @Test
    void join_tokens_can_only_join() {
        assertThat(addedFor("system:bootstrappers")).isEmpty();
        assertThat(addedFor("system:bootstrappers:nakhoda:masters"))
                .containsExactly("masters/join.nakhoda.org [create]");
        assertThat(addedFor("system:bootstrappers:nakhoda:workers"))
                .containsExactly(
                        "certificatesigningrequests.certificates.k8s.io [create, get, list, watch]",
                        "certificatesigningrequests/nodeclient.certificates.k8s.io [create]",
                        "configmaps [get] [" + DefaultObjects.WORKER_SETTINGS + "]",
                        "nodes [get]");
    }

    @Test
    void users_get_only_the_paths_that_check_permissions_for_each_object() {
        assertThat(addedFor(UserInfo.GROUP_AUTHENTICATED))
                .containsExactly("/nakhoda/history/* [get]", "/nakhoda/views/* [get]");
        assertThat(addedFor(UserInfo.GROUP_SERVICE_ACCOUNTS)).isEmpty();
        assertThat(addedFor(UserInfo.GROUP_UNAUTHENTICATED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"view", "edit", "admin"})
    void tenant_roles_add_only_what_a_metrics_server_adds(String name) {
        assertThat(beyond(role(OURS, name), role(KUBERNETES, name)))
                .containsExactly("nodes.metrics.k8s.io [get, list]", "pods.metrics.k8s.io [get, list]");
    }

    /** With endpoints a tenant directs traffic into other namespaces (CVE-2021-25740), with a status to any address. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoints",
                "endpointslices",
                "services/status",
                "pods/status",
                "resourcequotas",
                "limitranges",
                "namespaces"
            })
    void a_namespace_admin_does_not_write(String resource) {
        for (String group : List.of("", "discovery.k8s.io")) {
            for (String verb : List.of("create", "update", "patch", "delete")) {
                RbacRule write = new RbacRule(Set.of(verb), Set.of(group), Set.of(resource), Set.of(), Set.of());
                assertThat(write.coveredBy(role(OURS, "admin"))).as("%s", write).isFalse();
            }
        }
    }
}
