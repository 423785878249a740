package org.nakhoda.apiserver.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** A user in a new namespace, with only the permissions that a test grants. */
public final class RbacUser {
    public static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    public final String namespace = SharedApiServer.namespace();
    public final UserInfo user = new UserInfo(namespace, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of());
    public final TestClient client = SharedApiServer.client(user);

    private int grants;

    /** Grants RBAC rules in the tenant's namespace. */
    public void grant(String... rules) {
        grant(RBAC + "namespaces/" + namespace + "/role", "Role", rules);
    }

    private void grant(String prefix, String kind, String... rules) {
        String name = namespace + "-grant-" + ++grants;
        TestClient admin = SharedApiServer.admin();
        admin.post(prefix + "s", "{metadata: {name: " + name + "}, rules: [" + String.join(", ", rules) + "]}")
                .expect(201);
        admin.post(prefix + "bindings", """
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %2$s, name: %1$s}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %3$s}]
                """.formatted(name, kind, namespace)).expect(201);
    }

    public void grantClusterWide(String... rules) {
        grant(RBAC + "clusterrole", "ClusterRole", rules);
    }

    /** Each argument is the inside of a YAML list. */
    public static String rule(String groups, String resources, String verbs) {
        return rule(groups, resources, verbs, "");
    }

    public static String rule(String groups, String resources, String verbs, String names) {
        return "{apiGroups: [%s], resources: [%s], verbs: [%s], resourceNames: [%s]}"
                .formatted(groups, resources, verbs, names);
    }

    public TestClient.Answer apply(String uri, String yaml) {
        return client.send(
                "PATCH",
                uri + "?fieldManager=tenant&force=true",
                Map.of("content-type", "application/apply-patch+yaml"),
                yaml.getBytes(UTF_8));
    }
}
