package org.nakhoda.apiserver.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.db.store.ClusterStore;

/** The web console's back end: its files, its sessions, and the ports of pods that it opens. Owns their background tasks. */
public final class ConsoleBackend implements AutoCloseable {
    private static final String ROOT = "console";
    private static final Duration SWEEP = Duration.ofMinutes(1);

    private final CredentialBoundStreams open;
    private final BrowserCredentialRules browsers;
    private final PortProxy ports;
    private final ConsoleApiEndpoints endpoints;
    private final BackgroundLoop sweeper;
    private final ScheduledExecutorService timer;
    private final StaticAssets pages = new StaticAssets();

    /**
     * What the console needs of the server that it is in.
     *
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

    public ConsoleBackend(Server server, LoginSettings settings, SessionCipher seal, LoginCredentialChecks proofs) {
        ApiHandler api = server.api();
        SessionManager sessions =
                new SessionManager(settings, server.store(), api, seal, proofs, server.clock(), server.executor());
        LoginEndpoints logins = new LoginEndpoints(
                sessions,
                proofs,
                ConsoleCookie.session(seal),
                settings.sessionLifetime(),
                VersionInfo.ofThisBuild().program());
        this.open = new CredentialBoundStreams(server.executor(), server.timer());
        this.sweeper = new BackgroundLoop("console session cleanup", server.executor(), sessions::sweep);
        this.timer = server.timer();
        this.browsers = new BrowserCredentialRules(sessions, logins, open, server.passedOn());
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

    /** Whether a path is below {@code /console}. Those requests are served without the API's authentication. */
    public static boolean owns(List<String> path) {
        return !path.isEmpty() && path.get(0).equals(ROOT);
    }

    /** How many segments of the path are the console's own if it leads to a pod's port; else 0. */
    public static int portSegments(List<String> path) {
        return PortProxy.isPort(path) ? PortProxy.SEGMENTS : 0;
    }

    public BrowserCredentialRules browsers() {
        return browsers;
    }

    public ConsoleApiEndpoints api() {
        return endpoints;
    }

    /** The page's links are relative, so it is served only with a trailing slash. */
    public ApiResponse index(ApiRequest request) {
        return RequestUri.of(request.uri()).path().endsWith("/")
                ? pages.answer(request, "index.html")
                : BrowserOrigin.of(request).redirect("/console/");
    }

    public ApiResponse file(ApiRequest request, String name) {
        return pages.answer(request, name);
    }

    public ApiResponse proxyToPort(ApiRequest request) {
        return ports.pass(request);
    }

    @Override
    public void close() {
        open.close();
        sweeper.close();
    }
}
