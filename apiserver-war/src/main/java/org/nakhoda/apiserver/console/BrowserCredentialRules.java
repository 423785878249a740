package org.nakhoda.apiserver.console;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;

/**
 * The rules for API requests from browsers. A session's user takes the place of its cookie, and the credentials that a browser sends
 * automatically (the cookie, a client certificate) are ignored or rejected in cross-site requests.
 */
public final class BrowserCredentialRules {
    private final SessionManager sessions;
    private final LoginEndpoints logins;
    private final CredentialBoundStreams streams;
    private final ProxiedPathMatcher proxied;

    /** A request as the API is to handle it, and what to do to its response. */
    public record Adapted(ApiRequest request, UnaryOperator<ApiResponse> response) {}

    BrowserCredentialRules(
            SessionManager sessions,
            LoginEndpoints logins,
            CredentialBoundStreams streams,
            ProxiedPathMatcher proxied) {
        this.sessions = sessions;
        this.logins = logins;
        this.streams = streams;
        this.proxied = proxied;
    }

    /** Whether these rules apply. Cheap: every request is checked. */
    public static boolean applyTo(ApiRequest request) {
        return request.caller() == null
                && request.credentials().known() == null
                && (request.path().isEmpty()
                        || request.headers().containsKey(ConsoleCookie.HEADER)
                        || request.headers().containsKey(BrowserOrigin.MARK)
                        || hasBrowserCertificate(request));
    }

    /** A redirect to the console, if a browser opens the server's root. */
    public static Optional<ApiResponse> redirect(ApiRequest request) {
        return request.path().isEmpty()
                        && isRead(request)
                        && request.header("accept").orElse("").contains("text/html")
                        && request.header("authorization").isEmpty()
                ? Optional.of(BrowserOrigin.of(request).redirect("/console/"))
                : Optional.empty();
    }

    /** @throws org.nakhoda.api.status.ApiException if another site uses a session */
    public Adapted adapt(ApiRequest request) {
        Credentials presented = request.credentials();
        Optional<String> session = logins.sessionName(request);
        if (presented.bearerToken() == null
                && (session.isPresent() || request.headers().containsKey(BrowserOrigin.MARK))) {
            return inSession(request, session);
        }
        Map<String, String> headers = ConsoleCookie.headersWithoutOurs(request);
        if (!hasBrowserCertificate(request)) {
            return new Adapted(request.from(presented, headers), UnaryOperator.identity());
        }
        Credentials accepted = BrowserOrigin.isForeign(request)
                ? new Credentials(null, presented.bearerToken(), presented.impersonated())
                : presented;
        return new Adapted(request.from(accepted, headers), ProxiedContentSandbox::inert);
    }

    /** A user who has logged out is anonymous, whatever certificate the browser presents. */
    private Adapted inSession(ApiRequest request, Optional<String> name) {
        // a proxied GET may have side effects
        BrowserOrigin.requireOwn(
                request,
                !isRead(request) || !UpgradeHeaders.asked(request).isEmpty() || proxied.segments(request.path()) > 0);
        Credentials credentials = name.flatMap(sessions::use)
                .map(session ->
                        Credentials.of(session.user(), request.credentials().impersonated()))
                .orElseGet(() -> new Credentials(null, null));
        return new Adapted(
                request.from(credentials, ConsoleCookie.headersWith(request, Stream.empty())),
                response -> streams.whileItHolds(
                        () -> name.flatMap(sessions::find).isPresent(), ProxiedContentSandbox.inert(response)));
    }

    /** The certificate of a proxy in between, such as kubectl's, does not count. */
    private static boolean hasBrowserCertificate(ApiRequest request) {
        return request.credentials().clientCertificate() != null
                && request.headers().getOrDefault("user-agent", "").startsWith("Mozilla/")
                && !request.headers().getOrDefault("x-forwarded-for", "").contains(",");
    }

    private static boolean isRead(ApiRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }
}
