package org.nakhoda.apiserver.testing;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Users with rights in one namespace of the {@link SharedApiServer}. */
public final class TenantUsers {
    private static final AtomicInteger NAMES = new AtomicInteger();

    private TenantUsers() {}

    /** A new user who has these rules, given as YAML, in the namespace. */
    public static TestClient with(String namespace, String rules) {
        return grant("/namespaces/" + namespace + "/", "Role", rules);
    }

    /** A new user who has these rules in the whole cluster. */
    public static TestClient everywhere(String rules) {
        return grant("/", "ClusterRole", rules);
    }

    private static TestClient grant(String scope, String kind, String rules) {
        String name = "tenant-user-" + NAMES.incrementAndGet();
        String path = "/apis/rbac.authorization.k8s.io/v1" + scope + kind.toLowerCase(Locale.ROOT);
        SharedApiServer.admin()
                .post(path + "s", "{metadata: {name: %s}, rules: [%s]}".formatted(name, rules))
                .expect(201);
        SharedApiServer.admin()
                .post(
                        path + "bindings",
                        "{metadata: {name: %s}, roleRef: {kind: %s, name: %s}, subjects: [{kind: User, name: %s}]}"
                                .formatted(name, kind, name, name))
                .expect(201);
        return SharedApiServer.client(new UserInfo(name, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }
}
