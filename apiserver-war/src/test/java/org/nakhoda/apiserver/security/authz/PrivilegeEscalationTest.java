package org.nakhoda.apiserver.security.authz;

import static org.nakhoda.apiserver.testing.RbacUser.RBAC;
import static org.nakhoda.apiserver.testing.RbacUser.rule;

import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.RbacUser;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** Writing roles, bindings and admission policies gives a user no permission that the user does not have. */
class PrivilegeEscalationTest {
    private static final String GROUP = "rbac.authorization.k8s.io";
    private static final String WRITE = "create, update, patch";
    private static final String SECRETS = rule("''", "secrets", "get");
    private static final String NOT_HELD = "is attempting to grant RBAC permissions not currently held";

    private final TestClient admin = SharedApiServer.admin();
    private final RbacUser tenant = new RbacUser();
    private final String name = tenant.namespace;
    private final String roles = RBAC + "namespaces/" + name + "/roles";
    private final String bindings = RBAC + "namespaces/" + name + "/rolebindings";

    private static String role(String kind, String name, String body) {
        return "{apiVersion: " + GROUP + "/v1, kind: " + kind + ", metadata: {name: " + name + "}, " + body + "}";
    }

    private static String binding(String clusterRole) {
        return role(
                "RoleBinding",
                "b",
                "subjects: [{apiGroup: " + GROUP + ", kind: User, name: x}], roleRef: {apiGroup: " + GROUP
                        + ", kind: ClusterRole, name: " + clusterRole + "}");
    }

    @Test
    void every_way_to_write_a_role_is_checked() {
        tenant.grant(rule(GROUP, "roles", WRITE));
        String role = role("Role", "r", "rules: [" + SECRETS + "]");

        tenant.client.post(roles, role).refused(403, "Forbidden", NOT_HELD);
        tenant.client.put(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);
        tenant.apply(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);

        tenant.client.post(roles, role("Role", "r", "rules: []")).expect(201);
        tenant.client.put(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);
        tenant.client.merge(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);
        tenant.client.strategic(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);
        tenant.apply(roles + "/r", role).refused(403, "Forbidden", NOT_HELD);
    }

    @Test
    void a_label_does_not_aggregate_a_stronger_role_into_the_own_one() {
        String strong = RBAC + "clusterroles/" + name;
        admin.post(RBAC + "clusterroles", role("ClusterRole", name, "rules: [" + SECRETS + "]"))
                .expect(201);
        tenant.grantClusterWide(rule(GROUP, "clusterroles", "patch"));

        tenant.client
                .merge(strong + "?dryRun=All", "{metadata: {labels: {" + GROUP + "/aggregate-to-view: 'true'}}}")
                .refused(403, "Forbidden", NOT_HELD);
        // the garbage collector changes these two without holding the role's rules
        tenant.client
                .merge(strong, "{metadata: {finalizers: [example.com/keep]}}")
                .expect(200);
        tenant.client
                .merge(strong, "{metadata: {finalizers: null, ownerReferences: null}}")
                .expect(200);
    }

    @Test
    void adding_or_removing_an_aggregation_rule_needs_all_permissions() {
        String aggregated = role(
                "ClusterRole", name, "aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: " + name + "}}]}");
        String path = RBAC + "clusterroles/" + name;
        tenant.grantClusterWide(rule(GROUP, "clusterroles", WRITE));

        tenant.client.post(RBAC + "clusterroles", aggregated).refused(403, "Forbidden", "aggregationRule");
        admin.post(RBAC + "clusterroles", aggregated).expect(201);
        tenant.client.merge(path, "{aggregationRule: null}").refused(403, "Forbidden", "aggregationRule");

        tenant.grantClusterWide(rule(GROUP, "clusterroles", "escalate"));
        tenant.client.merge(path, "{aggregationRule: null}").expect(200);
    }

    @Test
    void escalate_for_one_name_holds_only_for_requests_with_that_name_in_the_path() {
        tenant.grant(rule(GROUP, "roles", WRITE), rule(GROUP, "roles", "escalate", "r"));
        String role = role("Role", "r", "rules: [" + SECRETS + "]");

        tenant.client.post(roles, role).refused(403, "Forbidden", NOT_HELD);
        tenant.apply(roles + "/r", role).expect(201);
    }

    @Test
    void a_binding_needs_the_roles_permissions_or_bind() {
        tenant.grant(rule(GROUP, "rolebindings", WRITE), rule(GROUP, "clusterroles", "bind", "view"));

        tenant.client.post(bindings, binding("edit")).refused(403, "Forbidden", NOT_HELD);
        tenant.apply(bindings + "/b", binding("edit")).refused(403, "Forbidden", NOT_HELD);
        tenant.client.post(bindings, binding("not-yet-there")).refused(404, "NotFound");
        tenant.client.post(bindings + "?dryRun=All", binding("view")).expect(201);

        admin.post(bindings, binding("edit")).expect(201);
        tenant.client
                .merge(bindings + "/b", "{subjects: [{kind: User, name: z}]}")
                .refused(403, "Forbidden", NOT_HELD);
        tenant.client.merge(bindings + "/b", "{metadata: {labels: {a: b}}}").refused(403, "Forbidden", NOT_HELD);
    }

    @Test
    void update_and_apply_create_only_with_the_create_verb() {
        tenant.grant(rule(GROUP, "roles", "update, patch"));
        String role = role("Role", "r", "rules: []");

        tenant.client.put(roles + "/r", role).refused(403, "Forbidden", "cannot create");
        tenant.apply(roles + "/r", role).refused(403, "Forbidden", "cannot create");
    }

    @Test
    void parameters_for_a_policy_that_does_not_exist_yet_need_access_to_every_kind() {
        String path = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings?dryRun=All";
        String binding = """
                metadata: {name: %1$s}
                spec:
                  policyName: %1$s
                  validationActions: [Deny]
                  paramRef: {namespace: %1$s, name: p, parameterNotFoundAction: Allow}
                """.formatted(name);
        tenant.grantClusterWide(rule("admissionregistration.k8s.io", "validatingadmissionpolicybindings", "create"));

        tenant.client.post(path, binding).refused(403, "Forbidden", "paramRef");
        tenant.grant(rule("'*'", "'*'", "get", "p"));
        tenant.client.post(path, binding).expect(201);
    }
}
