package org.nakhoda.apiserver.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.console.session.Session;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.SessionStreamTracker;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.db.store.ClusterStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the console's requests in front of the request pipeline. It answers what is below {@code /console}, puts a session's user in the
 * place of its cookie, and keeps the credentials that a browser shows unasked (the cookie, a client certificate) from other sites. Other
 * clients' requests pass untouched.
 */
public final class Console implements ApiHandler, ProxiedPathMatcher, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final String ROOT = "console";
    private static final Duration SWEEP = Duration.ofMinutes(1);

    private final ApiHandler api;
    private final ProxiedPathMatcher passedOn;
    private final SessionManager sessions;
    private final LoginEndpoints logins;
    private final SessionStreamTracker open;
    private final PortProxy ports;
    private final ConsoleApiEndpoints endpoints;
    private final BackgroundLoop sweeper;
    private final ScheduledExecutorService timer;
    private final StaticAssets pages = new StaticAssets();

    /**
     * What the console needs of the server that it is in.
     *
     * @param api the pipeline
     * @param executor for tasks that may wait
     */
    public record Server(
            ApiHandler api,
            ProxiedPathMatcher passedOn,
            ClusterStore store,
            Authorizer authorizer,
            Audit audit,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {}

    public Console(Server server, LoginSettings settings, SessionCipher seal, CredentialChecks proofs) {
        this.api = server.api();
        this.passedOn = server.passedOn();
        this.sessions =
                new SessionManager(settings, server.store(), api, seal, proofs, server.clock(), server.executor());
        this.logins = new LoginEndpoints(
                sessions,
                proofs,
                ConsoleCookie.session(seal),
                settings.sessionLifetime(),
                VersionInfo.ofThisBuild().program());
        this.open = new SessionStreamTracker(server.executor(), server.timer());
        this.sweeper = new BackgroundLoop("deleting ended sessions", server.executor(), sessions::sweep);
        this.timer = server.timer();
        this.ports = new PortProxy(sessions, seal, server.authorizer(), api, open);
        this.endpoints = new ConsoleApiEndpoints(
                server, sessions, logins, new OidcLogin(proofs.oidc(), logins, seal, server.clock()), ports);
    }

    /** From now on the Secrets of sessions and tickets that are over are deleted, at once and each minute: the leader's duty. */
    public void beginSweeping() {
        sweeper.tick(timer, SWEEP);
        sweeper.wake();
    }

    public void endSweeping() {
        sweeper.stopTicking();
    }

    /** The paths below {@code /console}; the page and a pod's port stand for all that is below them. */
    public List<String> paths() {
        return Stream.concat(Stream.of("/console/", PortProxy.PATH), endpoints.paths())
                .toList();
    }

    @Override
    public int segments(List<String> path) {
        return PortProxy.isPort(path) ? PortProxy.SEGMENTS : passedOn.segments(path);
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        if (!concerns(request)) {
            return api.handle(request);
        }
        try {
            return answer(request);
        } catch (ApiException e) {
            return ConsoleApiEndpoints.refusal(e);
        } catch (RuntimeException e) {
            // the rest of a path may be a secret
            LOG.error(
                    "{} {} failed",
                    request.method(),
                    request.path().stream().limit(2).toList(),
                    e);
            return ApiResponse.of(ApiErrors.internal());
        }
    }

    /** Whether {@link #handle} would do more than to ask the pipeline. Asked for every request. */
    public static boolean concerns(ApiRequest request) {
        return request.caller() == null
                && request.credentials().known() == null
                && (request.path().isEmpty()
                        || request.path().get(0).equals(ROOT)
                        || request.headers().containsKey(ConsoleCookie.HEADER)
                        || request.headers().containsKey(BrowserOrigin.MARK)
                        || hasBrowsersCertificate(request));
    }

    /** That of a proxy between them, such as kubectl's, is the proxy's own matter. */
    private static boolean hasBrowsersCertificate(ApiRequest request) {
        return request.credentials().clientCertificate() != null
                && request.headers().getOrDefault("user-agent", "").startsWith("Mozilla/")
                && !request.headers().getOrDefault("x-forwarded-for", "").contains(",");
    }

    private ApiResponse answer(ApiRequest request) {
        List<String> path = request.path();
        if (!path.isEmpty() && path.get(0).equals(ROOT)) {
            return own(request, path.subList(1, path.size()));
        }
        if (path.isEmpty()
                && reads(request)
                && request.header("accept").orElse("").contains("text/html")
                && request.header("authorization").isEmpty()) {
            return BrowserOrigin.of(request).redirect("/console/");
        }
        Credentials shown = request.credentials();
        Optional<String> session = logins.sessionName(request);
        if (shown.bearerToken() == null
                && (session.isPresent() || request.headers().containsKey(BrowserOrigin.MARK))) {
            return inSession(request, session);
        }
        Map<String, String> headers = ConsoleCookie.headersWithoutOurs(request);
        if (!hasBrowsersCertificate(request)) {
            return api.handle(request.from(shown, headers));
        }
        Credentials counted = BrowserOrigin.isForeign(request)
                ? new Credentials(null, shown.bearerToken(), shown.impersonated())
                : shown;
        return ProxiedContentSandbox.inert(api.handle(request.from(counted, headers)));
    }

    private ApiResponse own(ApiRequest request, List<String> below) {
        String part = below.isEmpty() ? "" : below.get(0);
        if (part.equals("api")) {
            return endpoints.answer(request, String.join("/", below.subList(1, below.size())));
        }
        if (PortProxy.isPort(request.path())) {
            return ports.pass(request);
        }
        if (!reads(request)) {
            return ApiResponse.of(ApiErrors.methodNotAllowed()).with(Map.of("Allow", "GET, HEAD"));
        }
        // the page's addresses are relative to it
        return below.isEmpty() && !RequestUri.of(request.uri()).path().endsWith("/")
                ? BrowserOrigin.of(request).redirect("/console/")
                : pages.answer(request, below);
    }

    /** Who has logged out is nobody, whatever certificate the browser shows. */
    private ApiResponse inSession(ApiRequest request, Optional<String> name) {
        // what a GET does at another server is not known here
        BrowserOrigin.requireOwn(
                request,
                !reads(request) || !UpgradeHeaders.asked(request).isEmpty() || passedOn.segments(request.path()) > 0);
        Optional<Session> session = name.flatMap(sessions::use);
        Credentials credentials = session.map(good ->
                        Credentials.of(good.user(), request.credentials().impersonated()))
                .orElseGet(() -> new Credentials(null, null));
        ApiResponse answer = api.handle(request.from(credentials, ConsoleCookie.headersWith(request, Stream.empty())));
        return open.whileItHolds(() -> name.flatMap(sessions::find).isPresent(), ProxiedContentSandbox.inert(answer));
    }

    private static boolean reads(ApiRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    @Override
    public void close() {
        open.close();
        sweeper.close();
    }
}
