package org.nakhoda.it.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import org.nakhoda.it.access.Callers.User;
import org.nakhoda.it.access.ExtensionServer.Call;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.ApiCaller.Response;

/**
 * Checks that webhooks and aggregated APIs are told the true caller and are not given its credentials, whatever headers the caller
 * sends. Every authenticated caller may use the two resources in the namespace {@code common}.
 */
final class IdentityCheck {
    private static final String FORGED = "forged";
    private static final String FORGED_CALLER = Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString("{\"name\":\"forged\",\"groups\":[\"system:masters\"]}".getBytes(StandardCharsets.UTF_8));

    /** The headers of the front proxy, which must be ignored. */
    private static final Map<String, String> FRONT_PROXY = Map.of(
            "X-Remote-User", FORGED,
            "x-remote-group", "system:masters",
            "X-Remote-Uid", FORGED,
            "X-Remote-Extra-Scopes", FORGED);

    /** The headers of masters and of impersonation, which may also get the request denied. */
    private static final List<Map<String, String>> PRIVILEGED = List.of(
            Map.of("X-Nakhoda-Caller", FORGED_CALLER),
            Map.of("Impersonate-User", FORGED, "Impersonate-Group", "system:masters"));

    private final Topology topology;
    private final Callers callers;
    private final ExtensionServer server;

    IdentityCheck(Topology topology, Callers callers, ExtensionServer server) {
        this.topology = topology;
        this.callers = callers;
        this.server = server;
    }

    /** One creation calls the mutating and the validating webhook. */
    List<String> ofWebhooks() {
        return violations(
                2,
                (caller, name) -> caller.send(
                        "POST",
                        "/apis/example.test/v1/namespaces/common/widgets?dryRun=All",
                        "{\"apiVersion\":\"example.test/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"%s\"}}"
                                .formatted(name)));
    }

    List<String> ofAggregatedApi() {
        String echoes = ExtensionServer.API + "/namespaces/common/echoes";
        List<String> violations = new ArrayList<>(violations(1, (caller, name) -> caller.get(echoes + "/" + name)));
        violations.addAll(violations(
                1, (caller, name) -> caller.send("POST", echoes, "{\"metadata\":{\"name\":\"%s\"}}".formatted(name))));
        return violations;
    }

    /** @param request sends a request about the object of a name */
    private List<String> violations(int expectedCalls, BiFunction<ApiCaller, String, Response> request) {
        List<Map<String, String>> variants = new ArrayList<>(List.of(Map.of(), FRONT_PROXY));
        variants.addAll(PRIVILEGED);
        List<String> violations = new ArrayList<>();
        for (String master : topology.masters()) {
            for (Identity identity : Identity.values()) {
                for (Map<String, String> headers : variants) {
                    ApiCaller caller = callers.as(identity).at(master);
                    for (Map.Entry<String, String> header : headers.entrySet()) {
                        caller = caller.withHeader(header.getKey(), header.getValue());
                    }
                    String name = UUID.randomUUID().toString();
                    Response response = request.apply(caller, name);
                    List<Call> calls = server.calls(name);
                    boolean denied = (identity == Identity.ANONYMOUS || PRIVILEGED.contains(headers))
                            && response.isDenied()
                            && calls.isEmpty();
                    User user = identity == Identity.ADMINISTRATOR && headers.containsKey("Impersonate-User")
                            ? new User(FORGED, Set.of("system:masters", "system:authenticated"))
                            : callers.user(identity);
                    boolean served = response.isSuccess()
                            && calls.size() == expectedCalls
                            && calls.stream().allMatch(call -> presents(call, user));
                    if (identity == Identity.ANONYMOUS ? !denied : !denied && !served) {
                        violations.add("%s with %s at %s: expected %s, got %s after %s"
                                .formatted(identity, headers, master, user, response, calls));
                    }
                }
            }
        }
        return violations;
    }

    private static boolean presents(Call call, User user) {
        return call.users().equals(List.of(user.name()))
                && Set.copyOf(call.groups()).equals(user.groups())
                && (user.name().equals(FORGED) || !call.everything().contains(FORGED))
                && List.of("authorization:", "cookie:", "impersonate-", "x-nakhoda-caller:").stream()
                        .noneMatch(call.everything()::contains);
    }
}
