package org.nakhoda.apiserver.console;

import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.session.Session;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.ErrorResponses;
import org.nakhoda.apiserver.request.RequestInfo;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The endpoints below {@code /console/api/}. Their callers may not have logged in yet, so they bypass the API's filters and are audited here. */
public final class ConsoleApiEndpoints {
    private final ConsoleBackend.Server server;
    private final SessionManager sessions;
    private final LoginEndpoints logins;
    private final PortProxy ports;

    private final OidcLogin provider;

    ConsoleApiEndpoints(
            ConsoleBackend.Server server,
            SessionManager sessions,
            LoginEndpoints logins,
            OidcLogin provider,
            PortProxy ports) {
        this.server = server;
        this.sessions = sessions;
        this.logins = logins;
        this.ports = ports;
        this.provider = provider;
    }

    public ApiResponse showSession(ApiRequest request) {
        return uncached(logins.show(request));
    }

    public ApiResponse logIn(ApiRequest request) {
        return audited(request, logins::logIn);
    }

    public ApiResponse logOut(ApiRequest request) {
        return audited(request, logins::logOut);
    }

    public ApiResponse issueTicket(ApiRequest request) {
        return audited(request, logins::ticket);
    }

    public ApiResponse listMasters(ApiRequest request) {
        return audited(request, this::masters);
    }

    public ApiResponse openPort(ApiRequest request) {
        return audited(request, this::port);
    }

    public ApiResponse startOidcLogin(ApiRequest request) {
        return uncached(provider.leave(request));
    }

    public ApiResponse finishOidcLogin(ApiRequest request) {
        return audited(request, provider::comeBack);
    }

    private static ApiResponse uncached(ApiResponse response) {
        return response.with(Map.of("Cache-Control", "no-store", "X-Content-Type-Options", "nosniff"));
    }

    /** The handler reports the caller to the audit trail. The query and the body are left out, because they hold secrets. */
    private ApiResponse audited(ApiRequest request, ApiHandler handler) {
        ApiRequest bare = new ApiRequest(
                request.method(),
                request.path(),
                Map.of(),
                request.headers(),
                new byte[0],
                request.credentials(),
                null);
        AuditTrail trail = server.audit().begin(bare, RequestInfo.nonResource(bare));
        ApiResponse response;
        try {
            response = handler.handle(request.withAudit(trail));
        } catch (ApiException e) {
            response = ErrorResponses.json(e);
        }
        return uncached(trail.answered(response));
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
}
