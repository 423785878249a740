package org.nakhoda.apiserver.console;

import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.session.Session;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.RequestInfo;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The endpoints below {@code /console/api/}. The pipeline knows nobody who has not logged in, so these requests are audited here. */
final class ConsoleApiEndpoints {
    private final Console.Server server;
    private final SessionManager sessions;
    private final LoginEndpoints logins;
    private final PortProxy ports;

    /** By path and method. */
    private final Map<String, Map<String, ApiHandler>> handlers;

    ConsoleApiEndpoints(
            Console.Server server,
            SessionManager sessions,
            LoginEndpoints logins,
            OidcLogin provider,
            PortProxy ports) {
        this.server = server;
        this.sessions = sessions;
        this.logins = logins;
        this.ports = ports;
        this.handlers = Map.of(
                "session",
                        Map.of("GET", logins::show, "POST", audited(logins::logIn), "DELETE", audited(logins::logOut)),
                "tickets", Map.of("POST", audited(logins::ticket)),
                "masters", Map.of("GET", audited(this::masters)),
                "ports", Map.of("POST", audited(this::port)),
                "oidc", Map.of("GET", provider::leave),
                "oidc/callback", Map.of("GET", audited(provider::comeBack)));
    }

    Stream<String> paths() {
        return handlers.keySet().stream().map(name -> "/console/api/" + name);
    }

    ApiResponse answer(ApiRequest request, String path) {
        Map<String, ApiHandler> methods = handlers.get(path);
        if (methods == null) {
            throw ApiErrors.noSuchPath();
        }
        ApiHandler handler = methods.get(request.method());
        if (handler == null) {
            return refusal(ApiErrors.methodNotAllowed())
                    .with(Map.of("Allow", String.join(", ", new TreeSet<>(methods.keySet()))));
        }
        return handler.handle(request).with(Map.of("Cache-Control", "no-store", "X-Content-Type-Options", "nosniff"));
    }

    /** The trail is told by the handler who calls, and of neither query nor body: they have secrets. */
    private ApiHandler audited(ApiHandler handler) {
        return request -> {
            ApiRequest bare = new ApiRequest(
                    request.method(),
                    request.path(),
                    Map.of(),
                    request.headers(),
                    new byte[0],
                    request.credentials(),
                    null);
            AuditTrail trail = server.audit().begin(bare, RequestInfo.of(bare));
            ApiResponse answer;
            try {
                answer = handler.handle(request.withAudit(trail));
            } catch (ApiException e) {
                answer = refusal(e);
            }
            return trail.answered(answer);
        };
    }

    private ApiResponse port(ApiRequest request) {
        BrowserOrigin.requireOwn(request, true);
        Session session = logins.sessionName(request)
                .flatMap(sessions::use)
                .orElseThrow(() -> LoginEndpoints.refused("opening a port requires a console session: log in"));
        request.audit().authenticated(session.user());
        return ports.address(request, session);
    }

    /** Where {@code nakhoda console} goes on when a master is lost. Every pod is told the same by the service kubernetes. */
    private ApiResponse masters(ApiRequest request) {
        logins.ofCredentials(request);
        ObjectNode answer = Json.object();
        ArrayNode servers = answer.putArray("servers");
        server.store().masters().ifPresent(masters -> masters.status()
                .forEach(one -> servers.add(one.member().api())));
        return ApiResponse.json(200, answer);
    }

    static ApiResponse refusal(ApiException e) {
        return ApiResponse.of(e)
                .with(
                        e.retryAfterSeconds() > 0
                                ? Map.of("Retry-After", Integer.toString(e.retryAfterSeconds()))
                                : Map.of());
    }
}
