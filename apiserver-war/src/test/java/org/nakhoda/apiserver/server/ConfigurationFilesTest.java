package org.nakhoda.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.configfile.ReloadingConfig;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.webhook.AuthorizationConfiguration;
import org.nakhoda.apiserver.security.oidc.AuthenticationConfiguration;
import org.nakhoda.apiserver.security.oidc.JwtClaims;
import org.nakhoda.apiserver.security.serviceaccount.TokenRequestHandler;
import org.nakhoda.apiserver.security.serviceaccount.TokenSigner;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import org.nakhoda.apiserver.testing.TestDataDirectory;
import org.nakhoda.apiserver.testing.TestOidcProvider;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.JsonNode;

/** One API server with all of kube-apiserver's configuration files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfigurationFilesTest {
    private static final String ISSUER = "https://issuer.example";
    private static final String POD = "{metadata: {generateName: p}, spec: {containers: [{name: a, image: a}], %s}}";

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<JsonNode> reviews = new CopyOnWriteArrayList<>();
    private Path data;
    private TestOidcProvider staff;
    private TestOidcProvider ci;
    private HttpServer webhook;
    private ApiServer server;
    private TestClient admin;

    @BeforeAll
    void start() throws Exception {
        data = TestDataDirectory.make();
        SSLContext tls = new TestPki(data.resolve("pki"), false).serverTls("ip:127.0.0.1");
        staff = new TestOidcProvider(tls, data);
        ci = new TestOidcProvider(tls, data);
        ci.key = TestOidcProvider.KEYS.get(1);
        startWebhook();
        Map<String, String> settings = new HashMap<>(TestDataDirectory.settings(data));
        settings.put("authentication-config", writeAuthentication("staff:").toString());
        settings.put("authorization-config", writeAuthorization().toString());
        settings.put("admission-control-config-file", writeAdmission().toString());
        settings.put(
                "enable-admission-plugins",
                "NodeRestriction,AlwaysPullImages,DenyServiceExternalIPs,EventRateLimit,ExtendedResourceToleration,LimitPodHardAntiAffinityTopology,OwnerReferencesPermissionEnforcement,PodNodeSelector");
        settings.put("disable-admission-plugins", "DefaultTolerationSeconds,ServiceAccount");
        settings.put("service-account-issuer", ISSUER);
        settings.put("service-account-jwks-uri", "https://keys.example/jwks");
        server = TestDataDirectory.openServer(Settings.of(settings), timer, SharedApiServer.executor());
        server.bootstrap();
        admin = new TestClient(server::handle);
    }

    @AfterAll
    void stop() {
        server.close();
        timer.shutdownNow();
        webhook.stop(0);
        staff.close();
        ci.close();
        TestDataDirectory.delete(data);
    }

    /** The namespace of a request is the webhook's decision. */
    private void startWebhook() throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            try (exchange) {
                JsonNode spec =
                        Json.parse(exchange.getRequestBody().readAllBytes()).path("spec");
                reviews.add(spec);
                String decision = spec.at("/resourceAttributes/namespace").asString();
                exchange.sendResponseHeaders(decision.equals("broken") ? 500 : 200, 0);
                exchange.getResponseBody()
                        .write(Json.bytes(Yaml.parse("{status: {%s: true, reason: by policy}}".formatted(decision))));
            }
        });
        webhook.start();
    }

    private Path writeAuthentication(String prefix) throws IOException {
        String ca = Json.object()
                .stringNode(Files.readString(data.resolve("pki/ca.crt")))
                .toString();
        Path next =
                Files.writeString(data.resolve("next.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true, conditions: [{path: /livez}, {path: /openid/v1/jwks}]}
                jwt:
                - issuer: {url: '%s', certificateAuthority: %s, audiences: [nakhoda]}
                  claimValidationRules: [{claim: tenant, requiredValue: ours}]
                  claimMappings: {username: {claim: email, prefix: '%s'}, groups: {claim: groups, prefix: 'staff:'}, uid: {claim: sub}}
                - issuer: {url: '%s', certificateAuthority: %2$s, audiences: [a, b], audienceMatchPolicy: MatchAny}
                  claimValidationRules: [{expression: "claims.?run.orValue(1) < 10"}]
                  claimMappings:
                    username: {expression: "'ci:' + claims.sub"}
                    groups: {expression: "claims.roles.split(',')"}
                    extra: [{key: example.com/tenant, valueExpression: claims.tenant}]
                  userValidationRules: [{expression: "user.groups.all(group, !group.startsWith('system:'))", message: no system groups}]
                """.formatted(staff.issuer(), ca, prefix, ci.issuer()));
        return Files.move(next, data.resolve("authentication.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path writeAuthorization() throws IOException {
        Path kubeconfig = Files.writeString(
                data.resolve("webhook.yaml"), """
                {current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: 'http://127.0.0.1:%d/'}}]}
                """.formatted(webhook.getAddress().getPort()));
        return Files.writeString(data.resolve("authorization.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthorizationConfiguration
                authorizers:
                - type: Webhook
                  name: policy
                  webhook:
                    timeout: 30s
                    subjectAccessReviewVersion: v1
                    matchConditionSubjectAccessReviewVersion: v1
                    failurePolicy: Deny
                    connectionInfo: {type: KubeConfigFile, kubeConfigFile: %s}
                    matchConditions: [{expression: "has(request.resourceAttributes) && request.resourceAttributes.resource == 'secrets'"}]
                - {type: Node, name: node}
                - {type: RBAC, name: rbac}
                """.formatted(kubeconfig));
    }

    private Path writeAdmission() throws IOException {
        Files.writeString(
                data.resolve("events.yaml"),
                "{apiVersion: eventratelimit.admission.k8s.io/v1alpha1, kind: Configuration, limits: [{type: Namespace, qps: 1, burst: 2}]}");
        return Files.writeString(data.resolve("admission.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins:
                - {name: EventRateLimit, path: events.yaml}
                - {name: PodNodeSelector, configuration: {podNodeSelectorPluginConfig: {pinned: 'pool=a,disk=ssd'}}}
                - name: PodSecurity
                  configuration:
                    apiVersion: pod-security.admission.config.k8s.io/v1
                    kind: PodSecurityConfiguration
                    defaults: {enforce: baseline, enforce-version: latest}
                    exemptions: {namespaces: [kube-system], usernames: [trusted]}
                """);
    }

    private TestClient with(String token) {
        return new TestClient(server::handle, new Credentials(null, token));
    }

    private TestClient as(String name, String group) {
        return new TestClient(server::handle, new UserInfo(name, "", Set.of(group), Map.of()));
    }

    private TestClient.Answer whoAmI(String token) {
        return with(token).post("/apis/authentication.k8s.io/v1/selfsubjectreviews", "{}");
    }

    private String namespace(String name, String metadata) {
        admin.post("/api/v1/namespaces", "{metadata: {name: %s, %s}}".formatted(name, metadata))
                .expect(201);
        return "/api/v1/namespaces/" + name;
    }

    @Test
    void each_issuer_has_its_own_keys_audiences_and_mappings() {
        assertThat(whoAmI(staff.token("{}")).expect(201).at("/status/userInfo/groups"))
                .isEqualTo(Yaml.parse("['staff:ops', 'system:authenticated']"));
        assertThat(whoAmI(ci.token("{aud: b, roles: 'build,deploy'}"))
                        .expect(201)
                        .at("/status/userInfo"))
                .isEqualTo(
                        Yaml.parse(
                                "{username: 'ci:17', groups: [build, deploy, 'system:authenticated'], extra: {example.com/tenant: [ours]}}"));
        assertThat(List.of(
                        staff.token("{tenant: theirs}"),
                        staff.token("{email_verified: false}"),
                        staff.token("{aud: a}"),
                        staff.token("{exp: 1}"),
                        staff.token("{sub: null}"),
                        ci.token("{aud: a, roles: 'system:masters'}"),
                        ci.token("{aud: a, roles: build, run: 10}"),
                        ci.token("{aud: a}"),
                        staff.token("{iss: '" + ci.issuer() + "', aud: a, roles: build}")))
                .allSatisfy(token -> whoAmI(token).expect(401));
    }

    @Test
    void a_changed_file_takes_effect_and_an_invalid_one_does_not() throws Exception {
        String token = staff.token("{}");
        Supplier<String> name =
                () -> whoAmI(token).expect(201).at("/status/userInfo/username").asString();
        assertThat(name.get()).isEqualTo("staff:ada@example.test");

        writeAuthentication("people:");
        TestControllerManager.eventually(
                "the new mapping applies", () -> name.get().equals("people:ada@example.test"));

        Files.writeString(data.resolve("authentication.yaml"), "kind: Other");
        TestControllerManager.eventually("the failure is counted", () -> admin.get("/metrics")
                .text()
                .contains("apiserver_authentication_config_controller_automatic_reloads_total{status=\"failure\"}"));
        assertThat(name.get()).isEqualTo("people:ada@example.test");
    }

    @Test
    void anonymous_requests_reach_only_the_listed_paths_and_still_need_permission() {
        assertThat(with(null).get("/livez").status()).isEqualTo(200);
        with(null).get("/version").expect(401);
        with(null).get("/openid/v1/jwks").expect(403);
    }

    @Test
    void a_webhook_allows_denies_or_leaves_the_decision_to_rbac() {
        admin.post(
                        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                        "{metadata: {name: ops}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: Group, name: ops}]}")
                .expect(201);
        TestClient operator = as("olga", "ops");
        TestClient guest = as("gus", "guests");

        guest.get("/api/v1/namespaces/allowed/secrets?fieldSelector=type%3DOpaque")
                .expect(200);
        guest.get("/api/v1/namespaces/allowed/secrets?fieldSelector=type%3DOpaque")
                .expect(200);
        guest.get("/api/v1/namespaces/allowed/pods").expect(403);
        assertThat(reviews)
                .filteredOn(review -> review.path("user").asString().equals("gus"))
                .singleElement()
                .extracting(review -> review.at("/resourceAttributes/fieldSelector/requirements/0"))
                .isEqualTo(Yaml.parse("{key: type, operator: In, values: [Opaque]}"));
        guest.get("/api/v1/namespaces/undecided/secrets").expect(403);
        operator.get("/api/v1/namespaces/undecided/secrets").expect(200);
        operator.get("/api/v1/namespaces/denied/secrets").refused(403, "Forbidden", "by policy");
        operator.get("/api/v1/namespaces/denied/secrets?asOf=1").expect(403);
        operator.get("/api/v1/namespaces/broken/secrets").refused(403, "Forbidden", "webhook policy failed");
        admin.get("/api/v1/namespaces/denied/secrets").expect(200);
    }

    @Test
    void pod_security_has_defaults_and_exemptions() {
        String privileged = POD.formatted("hostPID: true");

        admin.post("/api/v1/namespaces/default/pods", privileged).refused(403, "Forbidden", "baseline:latest");
        admin.post(namespace("audited", "labels: {pod-security.kubernetes.io/audit: restricted}") + "/pods", privileged)
                .expect(403);
        admin.post(namespace("open", "labels: {pod-security.kubernetes.io/enforce: privileged}") + "/pods", privileged)
                .expect(201);
        admin.post("/api/v1/namespaces/kube-system/pods", privileged).expect(201);
        as("trusted", UserInfo.GROUP_MASTERS)
                .post("/api/v1/namespaces/default/pods", privileged)
                .expect(201);
    }

    @Test
    void enabled_plugins_change_pods_and_disabled_ones_do_not() {
        String pods =
                namespace("pinned", "annotations: {scheduler.alpha.kubernetes.io/node-selector: pool=a}") + "/pods";

        JsonNode spec = admin.post(
                        pods,
                        "{metadata: {name: a}, spec: {containers: [{name: a, image: 'a:1', resources: {limits: {example.com/gpu: 1}}}]}}")
                .expect(201)
                .path("spec");

        assertThat(spec.at("/containers/0/imagePullPolicy").asString()).isEqualTo("Always");
        assertThat(spec.path("nodeSelector")).isEqualTo(Yaml.parse("{pool: a}"));
        assertThat(spec.path("tolerations"))
                .isEqualTo(Yaml.parse("[{key: example.com/gpu, operator: Exists, effect: NoSchedule}]"));
        admin.post(pods, POD.formatted("nodeSelector: {pool: b}")).refused(403, "Forbidden", "conflicts");
        admin.post(pods, POD.formatted("nodeSelector: {disk: hdd}")).refused(403, "Forbidden", "whitelist");
        admin.post(
                        pods,
                        POD.formatted(
                                "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}"))
                .refused(403, "Forbidden", "TopologyKey zone");
    }

    @Test
    void external_ips_are_denied() {
        admin.post(
                        "/api/v1/namespaces/default/services",
                        "{metadata: {name: a}, spec: {externalIPs: [192.0.2.1], ports: [{port: 80}]}}")
                .refused(403, "Forbidden", "external IPs");
    }

    @Test
    void owner_references_need_permissions() {
        String namespace = namespace("owners", "");
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/owners/";
        admin.post(
                        rbac + "roles",
                        "{metadata: {name: w}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [create, patch]}]}")
                .expect(201);
        admin.post(
                        rbac + "rolebindings",
                        "{metadata: {name: w}, roleRef: {kind: Role, name: w}, subjects: [{kind: User, name: wendy}]}")
                .expect(201);
        TestClient writer = as("wendy", "writers");
        String owned =
                "{metadata: {name: a, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: d, uid: %s, blockOwnerDeletion: %s}]}}";

        writer.post(namespace + "/configmaps", owned.formatted("u1", true)).refused(403, "Forbidden", "finalizers");
        writer.post(namespace + "/configmaps", owned.formatted("u1", false)).expect(201);
        writer.merge(namespace + "/configmaps/a", owned.formatted("u2", false))
                .refused(403, "Forbidden", "can't delete");
    }

    @Test
    void events_are_limited_for_each_namespace() {
        String event = "{metadata: {generateName: e}, involvedObject: {kind: Pod, namespace: %s, name: a}}";
        String noisy = namespace("noisy", "") + "/events";

        assertThat(IntStream.range(0, 1000)
                        .mapToObj(
                                i -> admin.post(noisy, event.formatted("noisy")).status())
                        .dropWhile(status -> status == 201)
                        .findFirst())
                .contains(429);
        admin.post(namespace("quiet", "") + "/events", event.formatted("quiet")).expect(201);
    }

    @Test
    void tokens_name_the_configured_issuer_and_those_of_the_built_in_one_stay_valid() throws Exception {
        JsonNode account = admin.post(namespace("identity", "") + "/serviceaccounts", "{metadata: {name: app}}")
                .expect(201);
        String token = admin.post("/api/v1/namespaces/identity/serviceaccounts/app/token", "{}")
                .expect(201)
                .at("/status/token")
                .asString();
        String builtIn = "https://kubernetes.default.svc.cluster.local";
        String earlier = new TokenRequestHandler(
                        server.store(),
                        TokenSigner.load(builtIn, data.resolve("pki/sa.key")),
                        List.of(builtIn),
                        asked -> Authorizer.Decision.ALLOWED,
                        Clock.systemUTC())
                .issue("identity", "app", Json.object(), DefaultObjectsInitializer.API_SERVER)
                .at("/status/token")
                .asString();

        assertThat(JwtClaims.of(token).json().path("iss").asString()).isEqualTo(ISSUER);
        assertThat(List.of(token, earlier))
                .allSatisfy(each -> assertThat(whoAmI(each).expect(201).at("/status/userInfo/uid"))
                        .isEqualTo(account.at("/metadata/uid")));
        assertThat(admin.get("/.well-known/openid-configuration").text())
                .contains("\"issuer\":\"" + ISSUER, "https://keys.example/jwks");
    }

    @Test
    void every_error_in_a_file_is_reported_with_its_field() throws IOException {
        Path file = Files.writeString(data.resolve("invalid.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer: {url: 'http://a.example', audiences: [a, b], egressSelectorType: cluster}
                  claimValidationRules: [{expression: "1 + 1"}, {expression: "claims."}]
                  claimMappings: {username: {expression: claims.email}, groups: {claim: groups}, extra: [{key: k8s.io/a, valueExpression: claims.a}]}
                """);
        assertThatThrownBy(() -> ReloadingConfig.readOnce(
                        Setting.AUTHENTICATION_CONFIG,
                        file,
                        content ->
                                new AuthenticationConfiguration(content, Set.of(), Clock.systemUTC(), Runnable::run)))
                .hasMessageContainingAll(
                        "authentication-config " + file,
                        "jwt[0].issuer.url",
                        "jwt[0].issuer.audienceMatchPolicy",
                        "jwt[0].issuer.egressSelectorType",
                        "claimValidationRules[0].expression: must evaluate to a bool",
                        "claimValidationRules[1].expression: compilation failed",
                        "email_verified",
                        "groups.prefix",
                        "extra[0].key");

        Files.writeString(
                file,
                "{apiVersion: apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration, authorizers: [{type: ABAC, name: a}, {type: Webhook, name: a}]}");
        assertThatThrownBy(() -> ReloadingConfig.readOnce(
                        Setting.AUTHORIZATION_CONFIG,
                        file,
                        content -> AuthorizationConfiguration.read(
                                content,
                                asked -> null,
                                asked -> null,
                                new MetricRegistry(),
                                Clock.systemUTC(),
                                Runnable::run)))
                .hasMessageContainingAll(
                        "authorizers[0].type",
                        "authorizers[1].name",
                        "webhook.timeout",
                        "webhook.failurePolicy",
                        "kubeConfigFile",
                        "Node and RBAC");

        Files.writeString(
                file,
                "{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: ImagePolicyWebhook}, {name: PodSecurity, configuration: {defaults: {enforce: strict}}}]}");
        assertThatThrownBy(() -> AdmissionConfiguration.of(Optional.of(file), server.store(), Clock.systemUTC()))
                .hasMessageContainingAll("plugins[0].name", "plugins[1].configuration.defaults.enforce");
    }
}
