package org.nakhoda.apiserver.testing;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;

/** An application in a namespace of its own, written as controllers and agents would: a Deployment, two pods, and what they use. */
public final class SampleApplication implements AutoCloseable {
    public static final String PASSWORD = "opensesame";

    private static final String SPEC = """
            containers: [{name: main, image: 'registry.test/%s:1', resources: {requests: {cpu: 250m, memory: 1Mi}},
              envFrom: [{secretRef: {name: keys}}, {configMapRef: {name: absent}}, {configMapRef: {name: extra, optional: true}}]}]""";

    public final String namespace = SharedApiServer.namespace();
    private final TestClient admin = SharedApiServer.admin();
    private final Deque<String> made = new ArrayDeque<>();

    public SampleApplication() {
        String pods = "{metadata: {labels: {app: web}}, spec: {" + SPEC.formatted(namespace) + "}}";
        String spec = "spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: " + pods + "}";
        JsonNode deployment = make(apps("deployments"), "{metadata: {name: web}, " + spec + "}");
        JsonNode set = make(apps("replicasets"), "{metadata: {name: web-r, " + owner(deployment) + "}, " + spec + "}");
        for (String name : List.of("web-2", "web-10")) {
            make(
                    core("pods"),
                    "{metadata: {name: %s, labels: {app: web}, %s}, spec: {nodeName: %s, %s}}"
                            .formatted(name, owner(set), namespace, SPEC.formatted(namespace)));
        }
        runs("web-2");
        crashes("web-10");
        make(
                core("secrets"),
                "{metadata: {name: keys, annotations: {copy: %s}}, stringData: {password: %1$s}}".formatted(PASSWORD));
        make(
                core("services"),
                "{metadata: {name: front}, spec: {clusterIP: None, selector: {app: web}, ports: [{port: 80}]}}");
        make(
                core("services"),
                "{metadata: {name: other}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}");
    }

    public JsonNode make(String collection, String yaml) {
        JsonNode object = admin.post(collection, yaml).expect(201);
        made.push(collection + "/" + object.at("/metadata/name").asString());
        return object;
    }

    public static String owner(JsonNode of) {
        return "ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true}]"
                .formatted(of.path("apiVersion"), of.path("kind"), of.at("/metadata/name"), of.at("/metadata/uid"));
    }

    public void runs(String pod) {
        status(pod, "True", "ready: true, restartCount: 0, state: {running: {}}");
    }

    public void crashes(String pod) {
        status(
                pod,
                "False",
                "ready: false, restartCount: 5, state: {waiting: {reason: CrashLoopBackOff, message: again}}");
    }

    private void status(String pod, String ready, String container) {
        admin.merge(core("pods/" + pod + "/status"), """
                        {status: {phase: Running, conditions: [{type: Ready, status: '%s'}],
                          containerStatuses: [{name: main, image: i, imageID: i, %s}]}}""".formatted(ready, container))
                .expect(200);
    }

    /** Somebody who may do that in this namespace, by the RoleBinding "reader", and nothing elsewhere. */
    public TestClient reader(String rule) {
        String rbac = in("/apis/rbac.authorization.k8s.io/v1", "");
        make(rbac + "roles", "{metadata: {name: reader}, rules: [" + rule + "]}");
        make(
                rbac + "rolebindings",
                "{metadata: {name: reader}, roleRef: {kind: Role, name: reader}, subjects: [{kind: User, name: "
                        + namespace + "}]}");
        return SharedApiServer.client(new UserInfo(namespace, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }

    public String core(String rest) {
        return in("/api/v1", rest);
    }

    public String apps(String rest) {
        return in("/apis/apps/v1", rest);
    }

    public String in(String version, String rest) {
        return version + "/namespaces/" + namespace + "/" + rest;
    }

    /** The path of a view of this namespace. */
    public String view(String nameAndQuery) {
        return "/nakhoda/views/" + nameAndQuery + (nameAndQuery.contains("?") ? "&" : "?") + "namespace=" + namespace;
    }

    /** Some fields of each entry, with blanks between. */
    public static List<String> each(JsonNode list, String... fields) {
        return list.valueStream()
                .map(entry -> Arrays.stream(fields)
                        .map(field -> entry.path(field).asString("?"))
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    /** Leaves nothing for the controllers of other tests to work on. */
    @Override
    public void close() {
        made.forEach(object -> admin.delete(object + "?gracePeriodSeconds=0"));
    }
}
