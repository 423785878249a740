package org.nakhoda.it.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.ApiCaller.Response;
import org.nakhoda.it.cluster.ExtensionAddress;
import org.nakhoda.it.cluster.Shell;
import tools.jackson.databind.node.ObjectNode;

/** Real credentials for each {@link Identity}, obtained the way that users and workers obtain them. */
final class Callers {
    /** The header without which the console accepts no changes. */
    static final String CONSOLE = "X-Nakhoda-Console";

    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String AUTHENTICATED = "system:authenticated";

    private final Topology topology;
    private final ApiCaller administrator;
    private final ApiCaller anonymous;
    private final Map<Identity, ApiCaller> callers = new EnumMap<>(Identity.class);
    private final Map<Identity, String> tokens = new EnumMap<>(Identity.class);

    /** A caller as the API server must present it to others. */
    record User(String name, Set<String> groups) {}

    /** The teams' namespaces must exist. */
    Callers(Topology topology, ApiCaller administrator, ExtensionServer provider) throws IOException {
        this.topology = topology;
        this.administrator = administrator;
        this.anonymous = administrator.anonymous();
        callers.put(Identity.ADMINISTRATOR, administrator);
        callers.put(Identity.ANONYMOUS, anonymous);
        tokens.put(Identity.JOIN_TOKEN, topology.joinToken());
        tokens.put(Identity.OIDC, provider.idToken(user(Identity.OIDC).name(), Team.B.namespace()));
        tokens.put(
                Identity.SERVICE_ACCOUNT,
                administrator
                        .send("POST", "/api/v1/namespaces/team-a/serviceaccounts/probe/token", "{\"spec\":{}}")
                        .json()
                        .at("/status/token")
                        .asString());
        tokens.forEach((identity, token) -> callers.put(identity, anonymous.withToken(token)));
        for (Identity identity : List.of(Identity.NO_ROLES, Identity.VIEW, Identity.EDIT, Identity.ADMIN)) {
            String name = user(identity).name();
            callers.put(identity, certified(administrator, name, "/CN=" + name, "kube-apiserver-client"));
        }
        callers.put(Identity.NODE, node());
        callers.put(Identity.SESSION, newSession(topology.masters().get(0)));
    }

    ApiCaller as(Identity identity) {
        return callers.get(identity);
    }

    User user(Identity identity) {
        return switch (identity) {
            case ANONYMOUS -> new User("system:anonymous", Set.of("system:unauthenticated"));
            case JOIN_TOKEN ->
                new User(
                        "system:bootstrap:" + topology.joinToken().replaceFirst("\\..*", ""),
                        Set.of("system:bootstrappers", "system:bootstrappers:nakhoda:workers", AUTHENTICATED));
            case NODE -> new User("system:node:" + topology.worker(), Set.of("system:nodes", AUTHENTICATED));
            case NO_ROLES, VIEW, EDIT, ADMIN ->
                new User(identity.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-user", Set.of(AUTHENTICATED));
            case SESSION -> user(Identity.EDIT);
            case SERVICE_ACCOUNT ->
                new User(
                        "system:serviceaccount:team-a:probe",
                        Set.of("system:serviceaccounts", "system:serviceaccounts:team-a", AUTHENTICATED));
            case OIDC ->
                new User("ada@example.test", Set.of(ExtensionAddress.GROUP_PREFIX + Team.B.namespace(), AUTHENTICATED));
            case ADMINISTRATOR -> new User("kubernetes-admin", Set.of("system:masters", AUTHENTICATED));
        };
    }

    /** The body with which an identity logs in to the console: its token, or else a reference to its client certificate. */
    String login(Identity identity) {
        return tokens.containsKey(identity)
                ? Json.object().put("token", tokens.get(identity)).toString()
                : "{\"certificate\":true}";
    }

    ApiCaller newSession(String master) {
        Response response = as(Identity.EDIT)
                .at(master)
                .withHeader(CONSOLE, "1")
                .send("POST", "/console/api/session", login(Identity.EDIT));
        assertThat(response.code()).as("login: %s", response).isEqualTo(200);
        String cookie =
                response.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
        return anonymous.at(master).withHeader("Cookie", cookie).withHeader(CONSOLE, "1");
    }

    /** Without machines, the join token requests the certificate as a worker would, and the cluster approves it. */
    private ApiCaller node() throws IOException {
        if (topology.hasMachines()) {
            return withCertificate(
                    Files.readString(topology.workerPki().resolve("kubelet-client.crt")),
                    topology.workerPki().resolve("kubelet-client.key"));
        }
        return certified(
                as(Identity.JOIN_TOKEN),
                topology.worker(),
                "/O=system:nodes/CN=" + user(Identity.NODE).name(),
                "kube-apiserver-client-kubelet");
    }

    private ApiCaller certified(ApiCaller requester, String name, String subject, String signer) throws IOException {
        Path directory = topology.extensions().directory();
        String command = "openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout %s.key -subj %s"
                .formatted(name, subject);
        String pem = new Shell(List.of(), Map.of(), directory)
                .run(command.split(" "))
                .orFail();
        ObjectNode request = Json.object();
        request.putObject("metadata").put("name", name);
        request.putObject("spec")
                .put("request", pem.getBytes(StandardCharsets.US_ASCII))
                .put("signerName", "kubernetes.io/" + signer)
                .putArray("usages")
                .add("digital signature")
                .add("client auth");
        requester.send("POST", REQUESTS, request.toString()).json();
        String path = REQUESTS + "/" + name;
        if (requester == administrator) {
            String approval = "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\"}]}}";
            administrator.send("PATCH", path + "/approval", approval).json();
        }
        String certificate = eventually(() -> {
            Response state = administrator.get(path);
            assertThat(state.json().at("/status/certificate").isString())
                    .as("signed: %s", state.body())
                    .isTrue();
            return state.json().at("/status/certificate").asString();
        });
        administrator.send("DELETE", path, "").json();
        return withCertificate(
                new String(Base64.getDecoder().decode(certificate), StandardCharsets.US_ASCII),
                directory.resolve(name + ".key"));
    }

    private ApiCaller withCertificate(String certificate, Path key) throws IOException {
        return administrator.withCertificate(certificate, Files.readString(key));
    }
}
