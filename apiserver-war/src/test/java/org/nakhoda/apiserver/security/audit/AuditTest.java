package org.nakhoda.apiserver.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.AdmissionWebhookServer;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Two masters with one policy and a log each. Requests go to the follower unless a test says otherwise. */
class AuditTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String ADMIN = "CN=admin,O=system:masters";
    private static final String POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitManagedFields: true
            rules:
            - {level: None, users: ["system:apiserver"]}
            - {level: None, nonResourceURLs: [/version]}
            - {level: Metadata, resources: [{resources: [secrets]}], omitStages: [RequestReceived]}
            - {level: Request, resources: [{resources: [serviceaccounts]}]}
            - {level: RequestResponse, namespaces: [kube-public], omitManagedFields: false}
            - {level: RequestResponse}
            """;

    @TempDir
    static Path folder;

    private static HaApiServers cluster;

    private final TestClient admin = client("b", new Credentials(HaApiServers.certificate(ADMIN, "ca"), null));
    private String lastId;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(folder.resolve("policy.yaml"), POLICY);
        cluster = new HaApiServers(AuditTest::settings);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Map<String, String> settings(String log) {
        return Map.of("audit-policy-file", folder + "/policy.yaml", "audit-log-path", folder + "/" + log);
    }

    /** Names each request and its address, as the HTTP engine does. */
    private TestClient client(String master, Credentials credentials) {
        return new TestClient(
                request -> {
                    lastId = UUID.randomUUID().toString();
                    request.headers().put("audit-id", lastId);
                    request.headers().merge("x-forwarded-for", "192.0.2.9", (said, peer) -> said + ", " + peer);
                    return cluster.node(master).server.handle(request);
                },
                credentials);
    }

    /** Of the last request. */
    private List<JsonNode> events(String master) {
        try (Stream<String> lines = Files.lines(folder.resolve(master))) {
            return lines.filter(line -> line.contains(lastId)).map(Json::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> stages(String master) {
        return events(master).stream()
                .map(event -> event.path("stage").asString())
                .toList();
    }

    private JsonNode last() {
        List<JsonNode> events = events("b");
        return events.get(events.size() - 1);
    }

    private String last(String pointer) {
        return last().at(pointer).asString("");
    }

    private String annotation(String key) {
        return last().path("annotations").path(key).asString("");
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void a_write_is_recorded_once_and_whole_by_the_master_that_was_called(String called, String other) {
        UserInfo jane = new UserInfo("jane", "7", Set.of(UserInfo.GROUP_MASTERS), Map.of("scope", List.of("x")));
        TestClient client = client(called, new Credentials(HaApiServers.certificate(ADMIN, "ca"), null, jane));
        Map<String, String> headers =
                Map.of("user-agent", "ship/1", "x-forwarded-for", "192.0.2.1, junk", "x-real-ip", "192.0.2.2");

        JsonNode made = client.send(
                        "POST",
                        MAPS + "?fieldManager=m",
                        headers,
                        Json.bytes(Yaml.parse("{metadata: {name: " + called + "}}")))
                .expect(201);

        assertThat(stages(other)).isEmpty();
        assertThat(stages(called)).containsExactly("RequestReceived", "ResponseComplete");
        ObjectNode event = events(called).get(1).asObject();
        made.withObject("/metadata").remove("managedFields");
        assertThat(event.remove("responseObject")).isEqualTo(made);
        assertThat(event.remove("stageTimestamp").asString()).matches("[-0-9]{10}T[:0-9]{8}\\.[0-9]{6}Z");
        assertThat(event.remove("requestReceivedTimestamp"))
                .isEqualTo(events(called).get(0).path("stageTimestamp"));
        assertThat((JsonNode) event)
                .isEqualTo(Json.parse(Json.bytes(Yaml.parse("""
                kind: Event
                apiVersion: audit.k8s.io/v1
                level: RequestResponse
                auditID: "%s"
                stage: ResponseComplete
                requestURI: /api/v1/namespaces/default/configmaps?fieldManager=m
                verb: create
                user: {username: admin, groups: ["system:authenticated", "system:masters"]}
                impersonatedUser:
                  {username: jane, uid: "7", groups: ["system:authenticated", "system:masters"], extra: {scope: [x]}}
                sourceIPs: [192.0.2.1, 192.0.2.2, 192.0.2.9]
                userAgent: ship/1
                objectRef: {resource: configmaps, namespace: default, name: %s, apiVersion: v1}
                requestObject: {metadata: {name: %s}}
                responseStatus: {metadata: {}, code: 201}
                annotations: {authorization.k8s.io/decision: allow, authorization.k8s.io/reason: ""}
                """.formatted(lastId, called, called)))));
    }

    @Test
    void a_follower_without_a_policy_is_no_way_around_the_leaders() throws IOException {
        try (HaApiServers mixed = new HaApiServers(name -> name.equals("a") ? settings("mixed") : Map.of())) {
            mixed.node("b").admin().post(MAPS, "{metadata: {name: around}}").expect(201);
        }

        assertThat(Files.readAllLines(folder.resolve("mixed")))
                .filteredOn(line -> line.contains("around"))
                .singleElement()
                .asString()
                .contains("\"username\":\"admin\"");
    }

    @Test
    void the_level_says_which_objects_are_kept() {
        admin.get("/version").expect(200);
        assertThat(stages("b")).isEmpty();

        admin.post("/api/v1/namespaces/default/secrets", "{metadata: {name: s}, data: {k: aHVzaA==}}")
                .expect(201);
        assertThat(stages("b")).containsExactly("ResponseComplete");
        assertThat(last("/objectRef/name")).isEqualTo("s");
        assertThat(last().toString()).doesNotContain("aHVzaA");

        admin.post("/api/v1/namespaces/default/serviceaccounts", "{metadata: {name: s}}")
                .expect(201);
        assertThat(last().propertyNames()).contains("requestObject").doesNotContain("responseObject");

        admin.post("/api/v1/namespaces/kube-public/configmaps", "{metadata: {name: s}, data: {k: v}}")
                .expect(201);
        assertThat(last().at("/responseObject/metadata/managedFields")).hasSize(1);

        assertThat(admin.get("/metrics").text())
                .containsPattern("apiserver_audit_event_total [1-9]")
                .containsPattern("apiserver_audit_level_total.level=\"Request\". [1-9]")
                .contains("apiserver_audit_error_total{plugin=\"log\"} 0");
        assertThat(last().propertyNames()).doesNotContain("objectRef", "responseObject");
    }

    @ParameterizedTest
    @CsvSource({"json, application/json", "yaml, application/yaml", "proto, " + ProtobufDecoder.MEDIA_TYPE})
    void objects_lists_and_refusals_are_json_in_whatever_format_they_travel(String name, String type) {
        String yaml = "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {k: v}}";
        byte[] body =
                switch (name) {
                    case "json" -> Json.bytes(Yaml.parse(yaml));
                    case "yaml" -> yaml.getBytes(StandardCharsets.UTF_8);
                    default -> ProtobufEncoder.encode(Yaml.parse(yaml).asObject());
                };
        Map<String, String> headers = Map.of("content-type", type, "accept", type);

        admin.send("POST", MAPS, headers, body);
        assertThat(last("/requestObject/data/k")).isEqualTo("v");
        assertThat(last("/responseObject/metadata/uid")).isNotEmpty();

        admin.send("POST", MAPS, headers, body);
        assertThat(last("/responseStatus/reason")).isEqualTo("AlreadyExists");

        admin.send("POST", MAPS, headers, Arrays.copyOf(body, 20));
        assertThat(last("/responseStatus/code")).isEqualTo("400");
        assertThat(last().has("requestObject")).isFalse();

        assertThat(admin.get(MAPS + "?fieldSelector=metadata.name=" + name, type)
                        .text())
                .contains("FieldsV1");
        assertThat(last("/responseObject/items/0/data/k")).isEqualTo("v");
        assertThat(last().toString()).doesNotContain("managedFields");

        admin.get(MAPS + "?limit=1", type + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1");
        assertThat(last("/responseObject/kind")).isEqualTo("PartialObjectMetadataList");
        assertThat(last("/responseObject/metadata/resourceVersion")).isNotEmpty();
        assertThat(last("/responseObject/items/0/metadata/namespace")).isEqualTo("default");
    }

    @Test
    void patches_and_options_of_a_deletion_are_kept_as_they_were_sent() {
        byte[] applied =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: p}, data: {k: v}}".getBytes(StandardCharsets.UTF_8);
        admin.send("PATCH", MAPS + "/p?fieldManager=m", Map.of("content-type", "application/apply-patch+yaml"), applied)
                .expect(201);
        assertThat(last("/requestObject/data/k")).isEqualTo("v");

        admin.patch(MAPS + "/p", "[{op: remove, path: /data}]").expect(200);
        assertThat(last("/requestObject/0/op")).isEqualTo("remove");

        admin.delete(MAPS + "/p", "{propagationPolicy: Background}").expect(200);
        assertThat(last("/requestObject/propagationPolicy")).isEqualTo("Background");
        assertThat(last("/responseStatus/status")).isEqualTo("Success");
    }

    @Test
    void who_is_refused_is_recorded_without_the_body() {
        client("b", new Credentials(null, "guess"))
                .post(MAPS, "{data: {k: flood}}")
                .expect(401);
        assertThat(stages("b")).containsExactly("ResponseStarted");
        assertThat(last().toString()).contains("\"user\":{}", "Unauthorized").doesNotContain("flood", "guess");

        X509Certificate eve = HaApiServers.certificate("CN=eve", "ca");
        client("b", new Credentials(eve, null)).post(MAPS, "{data: {k: flood}}").expect(403);
        assertThat(annotation(AuditTrail.DECISION)).isEqualTo("forbid");
        assertThat(last().has("requestObject")).isFalse();

        client("b", new Credentials(eve, null, new UserInfo("system:apiserver", "", Set.of(), Map.of())))
                .get(MAPS)
                .expect(403);
        assertThat(last("/user/username")).isEqualTo("eve");
        assertThat(last().has("impersonatedUser")).isFalse();
    }

    @Test
    void a_constrained_impersonation_names_its_right() {
        admin.post(RBAC + "clusterroles", """
                metadata: {name: deputy}
                rules:
                - {apiGroups: ["*"], resources: ["*"], verbs: ["impersonate:user-info", "impersonate-on:user-info:list"]}
                """).expect(201);
        admin.post(
                        RBAC + "clusterrolebindings",
                        "{metadata: {name: deputy}, roleRef: {kind: ClusterRole, name: deputy}, subjects: [{kind: User, name: dee}]}")
                .expect(201);

        client(
                        "b",
                        new Credentials(
                                HaApiServers.certificate("CN=dee", "ca"),
                                null,
                                new UserInfo("jo", "", Set.of(), Map.of())))
                .get(MAPS);

        assertThat(last("/authenticationMetadata/impersonationConstraint")).isEqualTo("impersonate:user-info");
    }

    @ParameterizedTest
    @CsvSource({"'', 200", "websocket, 101"})
    @Timeout(60)
    void a_watch_is_complete_when_it_ends(String upgrade, String code) throws Exception {
        Map<String, String> headers = Map.of(
                "connection", "upgrade", "upgrade", upgrade, "sec-websocket-key", "a", "sec-websocket-version", "13");
        try (WatchService changes = folder.getFileSystem().newWatchService()) {
            folder.register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
            Body watch = admin.respond("GET", MAPS + "?watch=true", headers, new byte[0])
                    .body();
            assertThat(last("/responseStatus/code")).isEqualTo(code);
            assertThat(stages("b")).containsExactly("RequestReceived", "ResponseStarted");
            long before = Files.size(folder.resolve("b"));

            watch.drop();

            while (Files.size(folder.resolve("b")) == before
                    || !Files.readString(folder.resolve("b")).endsWith("\n")) {
                WatchKey changed = changes.take();
                changed.pollEvents();
                changed.reset();
            }
            assertThat(stages("b")).containsExactly("RequestReceived", "ResponseStarted", "ResponseComplete");
        }
    }

    @Test
    void webhooks_are_noted_and_their_patches_only_where_bodies_are(@TempDir Path keys) throws Exception {
        try (AdmissionWebhookServer hooks = new AdmissionWebhookServer(keys)) {
            hooks.at(
                            "/patch",
                            AdmissionWebhookServer.patch(
                                    "[{\"op\":\"add\",\"path\":\"/data\",\"value\":{\"k\":\"aHVzaA==\"}}]"))
                    .at("/broken", "{allowed: true, patch: AAAA}")
                    .at("/deny", "{allowed: false, auditAnnotations: {why: storm}}");
            register("mutating", hook(hooks, "patch") + "," + hook(hooks, "broken"));
            register("validating", hook(hooks, "broken") + "," + hook(hooks, "deny"));
            String object = "{metadata: {name: h, labels: {hooked: x}}}";
            String call = ".webhook.admission.k8s.io/round_0_index_";

            admin.post(MAPS, object).expect(400);
            assertThat(annotation("patch" + call + 0)).contains("aHVzaA", "JSONPatch");
            assertThat(annotation("failed-open.mutation" + call + 1)).isEqualTo("broken.example.org");
            assertThat(annotation("failed-open.validating" + call + 0)).isEqualTo("broken.example.org");
            assertThat(annotation("deny.example.org/why")).isEqualTo("storm");

            admin.post("/api/v1/namespaces/default/secrets", object).expect(400);
            assertThat(annotation("mutation" + call + 0))
                    .isEqualTo("{\"configuration\":\"c\",\"webhook\":\"patch.example.org\",\"mutated\":true}");
            assertThat(last().toString()).doesNotContain("aHVzaA");
        }
    }

    private void register(String type, String hooks) {
        admin.post(ADMISSION + type + "webhookconfigurations", "{metadata: {name: c}, webhooks: [" + hooks + "]}")
                .expect(201);
    }

    private static String hook(AdmissionWebhookServer hooks, String name) {
        return """
                {name: %s.example.org, clientConfig: %s, sideEffects: None, admissionReviewVersions: [v1],
                 failurePolicy: Ignore, timeoutSeconds: 30, objectSelector: {matchLabels: {hooked: x}},
                 rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: ["*"]}]}
                """.formatted(name, hooks.clientConfig("/" + name));
    }

    @Test
    void admission_policies_and_pod_security_note_what_they_let_pass() {
        admin.post(
                        "/api/v1/namespaces",
                        "{metadata: {name: seen, labels: {pod-security.kubernetes.io/audit: baseline}}}")
                .expect(201);
        admin.post("/api/v1/namespaces/seen/serviceaccounts", "{metadata: {name: default}}")
                .expect(201);
        admin.post(ADMISSION + "validatingadmissionpolicies", """
                metadata: {name: p}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  validations: [{expression: "false", message: frowned}]
                  auditAnnotations: [{key: pod, valueExpression: string(object.metadata.name)}]
                """).expect(201);
        admin.post(
                        ADMISSION + "validatingadmissionpolicybindings",
                        "{metadata: {name: p}, spec: {policyName: p, validationActions: [Audit]}}")
                .expect(201);
        String spec = "spec: {hostPID: true, containers: [{name: c, image: i}]}";
        String violation = "would violate PodSecurity \"baseline:latest\": host namespaces (hostPID=true)";

        admin.post("/api/v1/namespaces/seen/pods", "{metadata: {name: spy}, " + spec + "}")
                .expect(201);
        assertThat(annotation("p/pod")).isEqualTo("spy");
        assertThat(annotation("validation.policy.admission.k8s.io/validation_failure"))
                .contains("frowned");
        assertThat(annotation("pod-security.kubernetes.io/enforce-policy")).isEqualTo("privileged:latest");
        assertThat(annotation("pod-security.kubernetes.io/audit-violations")).isEqualTo(violation);

        admin.post("/api/v1/namespaces/seen/podtemplates", "{metadata: {name: t}, template: {" + spec + "}}")
                .expect(201);
        assertThat(annotation("pod-security.kubernetes.io/audit-violations")).isEqualTo(violation);
    }
}
