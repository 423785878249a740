package org.nakhoda.apiserver.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.nakhoda.api.settings.LoginSettings;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.authz.Authorizer;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.OpenAnswers;
import org.nakhoda.apiserver.request.PassedOn;
import org.nakhoda.apiserver.request.Refusals;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.Upgrades;
import org.nakhoda.apiserver.session.Seal;
import org.nakhoda.apiserver.session.Session;
import org.nakhoda.apiserver.session.Sessions;
import org.nakhoda.apiserver.upkeep.Loop;
import org.nakhoda.db.store.ClusterStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands before the pipeline. It answers what is below {@code /console}, puts a session's user in the place of its cookie, and keeps the
 * credentials that a browser shows unasked (the cookie, a client certificate) from other sites. Other clients' requests pass untouched.
 */
public final class Console implements ApiHandler, PassedOn, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final String ROOT = "console";
    private static final Duration SWEEP = Duration.ofMinutes(1);

    private final ApiHandler api;
    private final PassedOn passedOn;
    private final Sessions sessions;
    private final Logins logins;
    private final OpenAnswers open;
    private final Ports ports;
    private final Endpoints endpoints;
    private final Loop sweeper;
    private final ScheduledExecutorService timer;
    private final Pages pages = new Pages();

    /**
     * What the console needs of the server that it is in.
     *
     * @param api the pipeline
     * @param executor for tasks that may wait
     */
    public record Server(
            ApiHandler api,
            PassedOn passedOn,
            ClusterStore store,
            Authorizer authorizer,
            Audit audit,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {}

    public Console(Server server, LoginSettings settings, Seal seal, Proofs proofs) {
        this.api = server.api();
        this.passedOn = server.passedOn();
        this.sessions = new Sessions(settings, server.store(), api, seal, proofs, server.clock(), server.executor());
        this.logins = new Logins(
                sessions,
                proofs,
                Cookie.session(seal),
                settings.sessionLifetime(),
                VersionInfo.ofThisBuild().program());
        this.open = new OpenAnswers(server.executor(), server.timer());
        this.sweeper = new Loop("deleting ended sessions", server.executor(), sessions::sweep);
        this.timer = server.timer();
        this.ports = new Ports(sessions, seal, server.authorizer(), api, open);
        this.endpoints = new Endpoints(
                server, sessions, logins, new ProviderLogin(proofs.oidc(), logins, seal, server.clock()), ports);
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
        return Stream.concat(Stream.of("/console/", Ports.PATH), endpoints.paths())
                .toList();
    }

    @Override
    public int segments(List<String> path) {
        return Ports.isPort(path) ? Ports.SEGMENTS : passedOn.segments(path);
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        if (!concerns(request)) {
            return api.handle(request);
        }
        try {
            return answer(request);
        } catch (ApiException e) {
            return Endpoints.refusal(e);
        } catch (RuntimeException e) {
            // the rest of a path may be a secret
            LOG.error(
                    "{} {} failed",
                    request.method(),
                    request.path().stream().limit(2).toList(),
                    e);
            return ApiResponse.of(Refusals.internal());
        }
    }

    /** Whether {@link #handle} would do more than to ask the pipeline. Asked for every request. */
    public static boolean concerns(ApiRequest request) {
        return request.caller() == null
                && request.credentials().known() == null
                && (request.path().isEmpty()
                        || request.path().get(0).equals(ROOT)
                        || request.headers().containsKey(Cookie.HEADER)
                        || request.headers().containsKey(Site.MARK)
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
            return Site.of(request).redirect("/console/");
        }
        Credentials shown = request.credentials();
        Optional<String> session = logins.sessionName(request);
        if (shown.bearerToken() == null
                && (session.isPresent() || request.headers().containsKey(Site.MARK))) {
            return inSession(request, session);
        }
        Map<String, String> headers = Cookie.headersWithoutOurs(request);
        if (!hasBrowsersCertificate(request)) {
            return api.handle(request.from(shown, headers));
        }
        Credentials counted =
                Site.isForeign(request) ? new Credentials(null, shown.bearerToken(), shown.impersonated()) : shown;
        return Sandbox.inert(api.handle(request.from(counted, headers)));
    }

    private ApiResponse own(ApiRequest request, List<String> below) {
        String part = below.isEmpty() ? "" : below.get(0);
        if (part.equals("api")) {
            return endpoints.answer(request, String.join("/", below.subList(1, below.size())));
        }
        if (Ports.isPort(request.path())) {
            return ports.pass(request);
        }
        if (!reads(request)) {
            return ApiResponse.of(Refusals.methodNotAllowed()).with(Map.of("Allow", "GET, HEAD"));
        }
        // the page's addresses are relative to it
        return below.isEmpty() && !RequestUri.of(request.uri()).path().endsWith("/")
                ? Site.of(request).redirect("/console/")
                : pages.answer(request, below);
    }

    /** Who has logged out is nobody, whatever certificate the browser shows. */
    private ApiResponse inSession(ApiRequest request, Optional<String> name) {
        // what a GET does at another server is not known here
        Site.requireOwn(
                request,
                !reads(request) || !Upgrades.asked(request).isEmpty() || passedOn.segments(request.path()) > 0);
        Optional<Session> session = name.flatMap(sessions::use);
        Credentials credentials = session.map(good ->
                        Credentials.of(good.user(), request.credentials().impersonated()))
                .orElseGet(() -> new Credentials(null, null));
        ApiResponse answer = api.handle(request.from(credentials, Cookie.headersWith(request, Stream.empty())));
        return open.whileItHolds(() -> name.flatMap(sessions::find).isPresent(), Sandbox.inert(answer));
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
