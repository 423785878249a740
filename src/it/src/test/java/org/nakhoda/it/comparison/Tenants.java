package org.nakhoda.it.comparison;

import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.ApiObjects;

/**
 * The callers without full rights at one running server, and the objects of {@code access-objects.yaml} that give them their rights.
 * The node and the users are impersonated by the administrator, since nothing signs certificates beside a bare kube-apiserver.
 */
final class Tenants implements AccessRound.Server, AutoCloseable {
    /**
     * The users {@code view}, {@code edit} and {@code admin} have these roles in the namespace of the samples, and {@code owner} has
     * {@code cluster-admin} there. {@code outsider} has {@code cluster-admin} in another namespace.
     */
    static final List<String> CALLERS =
            List.of("anonymous", "join-token", "node", "view", "edit", "admin", "owner", "outsider");

    private static final String DEFAULT = "/api/v1/namespaces/default/";

    /** Kubernetes closes the connection when its handler fails. */
    private static final int NO_RESPONSE = 599;

    private final LiveServer server;
    private final ApiCaller administrator;
    private final ApiObjects objects;
    private final List<ApiCaller> callers = new ArrayList<>();
    private final Map<String, String> uids = new HashMap<>();

    private Tenants(LiveServer server, ApiCaller administrator) {
        this.server = server;
        this.administrator = administrator;
        this.objects = new ApiObjects(administrator);
        ApiCaller anonymous = administrator.anonymous();
        for (String name : CALLERS) {
            callers.add(
                    switch (name) {
                        case "anonymous" -> anonymous;
                        case "join-token" -> anonymous.withToken("access.0123456789abcdef");
                        case "node" ->
                            administrator
                                    .withHeader("Impersonate-User", "system:node:near")
                                    .withHeader("Impersonate-Group", "system:nodes");
                        default -> administrator.withHeader("Impersonate-User", name);
                    });
        }
    }

    static Tenants at(LiveServer server, Path kubeconfig) {
        Tenants tenants = new Tenants(server, ApiCaller.of(kubeconfig));
        try {
            tenants.createObjects();
            return tenants;
        } catch (AssertionError | RuntimeException e) {
            tenants.close();
            throw e;
        }
    }

    private void createObjects() {
        objects.create(ApiObjects.read(Tenants.class, "access-objects.yaml", Map.of()));
        Map.of("near pod", DEFAULT + "pods/near", "far pod", DEFAULT + "pods/far", "near node", "/api/v1/nodes/near")
                .forEach((name, path) -> uids.put(
                        "(uid of the " + name + ")",
                        administrator.get(path).json().at("/metadata/uid").asString()));
        // Kubernetes' authenticators and authorizers read from caches
        eventually(() -> {
            caller("node").get(DEFAULT + "secrets/node-stage").json();
            caller("join-token").get("/api/v1/nodes/near").json();
            caller("outsider").get("/api/v1/namespaces/kube-public").json();
        });
    }

    private ApiCaller caller(String name) {
        return callers.get(CALLERS.indexOf(name));
    }

    @Override
    public void make(Sample sample) {
        server.make(sample);
    }

    @Override
    public void remove(Sample sample) {
        server.remove(sample);
    }

    @Override
    public List<Integer> codes(ComparisonRequest question) {
        String body = question.body();
        for (Map.Entry<String, String> uid : uids.entrySet()) {
            body = body.replace(uid.getKey(), uid.getValue());
        }
        List<Integer> codes = new ArrayList<>();
        for (ApiCaller caller : callers) {
            try {
                codes.add(caller.send(question.method(), question.uri(), body).code());
            } catch (UncheckedIOException e) {
                codes.add(NO_RESPONSE);
            }
        }
        return codes;
    }

    @Override
    public void close() {
        objects.close();
        // no controller runs that would remove these finalizers
        for (String path : List.of(DEFAULT + "persistentvolumeclaims/near", "/api/v1/persistentvolumes/near")) {
            administrator.send("PATCH", path, "{\"metadata\":{\"finalizers\":null}}");
        }
    }
}
