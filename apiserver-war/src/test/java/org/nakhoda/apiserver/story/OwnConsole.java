package org.nakhoda.apiserver.story;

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
import org.nakhoda.api.settings.LoginSettings;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.apiserver.audit.AuditLog;
import org.nakhoda.apiserver.authn.Authenticator;
import org.nakhoda.apiserver.authn.ClientCertificateAuthenticator;
import org.nakhoda.apiserver.authn.RequestAuthentication;
import org.nakhoda.apiserver.authz.AuthorizerChain;
import org.nakhoda.apiserver.console.Console;
import org.nakhoda.apiserver.console.Proofs;
import org.nakhoda.apiserver.oidc.CodeFlow;
import org.nakhoda.apiserver.oidc.IdTokens;
import org.nakhoda.apiserver.oidc.Provider;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.session.Seal;

/** A console before the {@link RunningApi}, with settings and a clock of its own: as on another master, or after a restart. */
final class OwnConsole implements ApiHandler, InstantSource, AutoCloseable {
    final Console console;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile Instant now = Instant.now();

    OwnConsole(Map<String, String> further) throws IOException {
        this(further, RunningApi.server());
    }

    OwnConsole(Map<String, String> further, ApiHandler behind) throws IOException {
        Map<String, String> all =
                new HashMap<>(DataFolder.settings(RunningApi.pki().getParent()));
        all.putAll(further);
        LoginSettings settings = Settings.of(all).login();
        List<Authenticator> ways = new ArrayList<>(List.of(new ClientCertificateAuthenticator(Clock.systemUTC())));
        Optional<CodeFlow> flow = Optional.empty();
        if (settings.oidc().on()) {
            Provider provider = new Provider(settings.oidc(), RunningApi.executor());
            IdTokens tokens = new IdTokens(provider, this, RunningApi.executor());
            ways.add(tokens);
            flow = Optional.of(new CodeFlow(provider, tokens));
        }
        console = new Console(
                new Console.Server(
                        behind,
                        RunningApi.server(),
                        RunningApi.server().store(),
                        new AuthorizerChain(List.of()),
                        AuditLog.of(Settings.of(all).audit(), Runnable::run, Clock.systemUTC()),
                        this,
                        // so that a use is written down when its request has been answered
                        Runnable::run,
                        timer),
                settings,
                new Seal(RunningApi.pki().resolve("sa.key")),
                new Proofs(new RequestAuthentication(ways), flow, certificate -> false));
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        return console.handle(request);
    }

    @Override
    public void close() {
        console.close();
        timer.shutdownNow();
    }
}
