package org.nakhoda.apiserver.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.nakhoda.api.settings.LoginSettings;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.apiserver.authn.Authenticator;
import org.nakhoda.apiserver.authn.BootstrapTokenAuthenticator;
import org.nakhoda.apiserver.authn.ClientCertificateAuthenticator;
import org.nakhoda.apiserver.authn.MasterAuthenticator;
import org.nakhoda.apiserver.authn.MasterCertificates;
import org.nakhoda.apiserver.authn.RequestAuthentication;
import org.nakhoda.apiserver.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.console.Console;
import org.nakhoda.apiserver.console.Proofs;
import org.nakhoda.apiserver.oidc.CodeFlow;
import org.nakhoda.apiserver.oidc.IdTokens;
import org.nakhoda.apiserver.oidc.Provider;
import org.nakhoda.apiserver.revocation.CertificateRecords;
import org.nakhoda.apiserver.revocation.RevocationCheck;
import org.nakhoda.apiserver.session.Seal;
import org.nakhoda.db.store.ClusterStore;

/** The ways of telling who calls, put together. */
final class Callers {
    private final LoginSettings settings;
    private final Seal seal;
    private final Optional<IdTokens> idTokens;
    private final Optional<CodeFlow> codeFlow;
    private final MasterCertificates masters;
    private final RevocationCheck revocations;
    private final RequestAuthentication authentication;

    /** @throws IllegalArgumentException if a file that the settings name cannot be used */
    Callers(
            Settings all,
            ClusterStore store,
            CertificateRecords certificates,
            ServiceAccountTokenAuthenticator accounts,
            Clock clock,
            Executor executor)
            throws IOException {
        Path pki = all.dataDir().resolve("pki");
        this.settings = all.login();
        this.seal = new Seal(pki.resolve("sa.key"));
        this.masters = MasterCertificates.load(pki.resolve("masters-ca.crt"));
        this.revocations = new RevocationCheck(certificates, masters);
        Optional<Provider> provider =
                settings.oidc().on() ? Optional.of(new Provider(settings.oidc(), executor)) : Optional.empty();
        this.idTokens = provider.map(it -> new IdTokens(it, clock, executor));
        this.codeFlow = provider.map(it -> new CodeFlow(it, idTokens.orElseThrow()));
        List<Authenticator> ways = new ArrayList<>(List.of(
                revocations,
                new MasterAuthenticator(masters, clock),
                new ClientCertificateAuthenticator(clock),
                new BootstrapTokenAuthenticator(store, clock)));
        idTokens.ifPresent(ways::add);
        // last, for it refuses all tokens but its own
        ways.add(accounts);
        this.authentication = new RequestAuthentication(ways);
    }

    RequestAuthentication authentication() {
        return authentication;
    }

    RevocationCheck revocations() {
        return revocations;
    }

    MasterCertificates masters() {
        return masters;
    }

    /** Knows nobody where there is no provider. */
    Authenticator idTokens() {
        return credentials -> idTokens.flatMap(tokens -> tokens.authenticate(credentials));
    }

    Console console(Console.Server server) {
        return new Console(server, settings, seal, new Proofs(authentication, codeFlow, revocations::isRevoked));
    }
}
