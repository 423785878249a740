package org.nakhoda.apiserver.testing;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.console.LoginCredentialChecks;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.security.audit.AuditSubsystem;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.ClientCertificateAuthenticator;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow;
import org.nakhoda.apiserver.security.oidc.IdTokenAuthenticator;
import org.nakhoda.apiserver.security.oidc.OidcProviderClient;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.config.settings.Settings;

/** A console before the {@link SharedApiServer}, with settings and a clock of its own: as on another master, or after a restart. */
public final class StandaloneConsole implements ApiHandler, InstantSource, AutoCloseable {
    public final ConsoleBackend console;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ApiRouter router;
    private volatile Instant now = Instant.now();

    public StandaloneConsole(Map<String, String> further) throws IOException {
        this(further, SharedApiServer.server());
    }

    public StandaloneConsole(Map<String, String> further, ApiHandler behind) throws IOException {
        Map<String, String> all =
                new HashMap<>(TestDataDirectory.settings(SharedApiServer.pki().getParent()));
        all.putAll(further);
        LoginSettings settings = Settings.of(all).login();
        List<Authenticator> ways = new ArrayList<>(List.of(new ClientCertificateAuthenticator(Clock.systemUTC())));
        Optional<AuthorizationCodeFlow> flow = Optional.empty();
        if (settings.oidc().on()) {
            OidcProviderClient provider = new OidcProviderClient(settings.oidc(), SharedApiServer.executor());
            IdTokenAuthenticator tokens =
                    new IdTokenAuthenticator(settings.oidc(), provider, this, SharedApiServer.executor());
            ways.add(tokens);
            flow = Optional.of(new AuthorizationCodeFlow(provider, tokens));
        }
        console = new ConsoleBackend(
                new ConsoleBackend.Server(
                        behind,
                        SharedApiServer.server(),
                        SharedApiServer.server().store(),
                        new AuthorizerChain(List.of()),
                        AuditSubsystem.of(Settings.of(all).audit(), Runnable::run, Clock.systemUTC()),
                        this,
                        // so that a use is written down when its request has been answered
                        Runnable::run,
                        timer),
                settings,
                new SessionCipher(SharedApiServer.pki().resolve("sa.key")),
                new LoginCredentialChecks(new AuthenticatorChain(ways), flow, certificate -> false));
        router = TestRouters.with(console);
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        return router.handle(request);
    }

    @Override
    public void close() {
        console.close();
        timer.shutdownNow();
    }
}
