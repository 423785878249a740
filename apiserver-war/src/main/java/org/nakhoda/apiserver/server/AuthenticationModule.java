package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.console.LoginCredentialChecks;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.BootstrapTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.ClientCertificateAuthenticator;
import org.nakhoda.apiserver.security.authn.ForwardedCallerAuthenticator;
import org.nakhoda.apiserver.security.authn.MasterCertificateVerifier;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow;
import org.nakhoda.apiserver.security.oidc.IdTokenAuthenticator;
import org.nakhoda.apiserver.security.oidc.OidcProviderClient;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryStore;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the authenticators. */
final class AuthenticationModule {
    private final LoginSettings settings;
    private final SessionCipher seal;
    private final Optional<IdTokenAuthenticator> idTokens;
    private final Optional<AuthorizationCodeFlow> codeFlow;
    private final MasterCertificateVerifier masters;
    private final RevocationCheck revocations;
    private final AuthenticatorChain authentication;

    /** @throws IllegalArgumentException if a file that the settings name cannot be used */
    AuthenticationModule(
            Settings all,
            ClusterStore store,
            CertificateInventoryStore certificates,
            ServiceAccountTokenAuthenticator accounts,
            Clock clock,
            Executor executor)
            throws IOException {
        Path pki = all.dataDir().resolve("pki");
        this.settings = all.login();
        this.seal = new SessionCipher(pki.resolve("sa.key"));
        this.masters = MasterCertificateVerifier.load(pki.resolve("masters-ca.crt"));
        this.revocations = new RevocationCheck(certificates, masters);
        Optional<OidcProviderClient> provider = settings.oidc().on()
                ? Optional.of(new OidcProviderClient(settings.oidc(), executor))
                : Optional.empty();
        this.idTokens = provider.map(it -> new IdTokenAuthenticator(it, clock, executor));
        this.codeFlow = provider.map(it -> new AuthorizationCodeFlow(it, idTokens.orElseThrow()));
        List<Authenticator> ways = new ArrayList<>(List.of(
                revocations,
                new ForwardedCallerAuthenticator(masters, clock),
                new ClientCertificateAuthenticator(clock),
                new BootstrapTokenAuthenticator(store, clock)));
        idTokens.ifPresent(ways::add);
        // last, for it refuses all tokens but its own
        ways.add(accounts);
        this.authentication = new AuthenticatorChain(ways);
    }

    AuthenticatorChain authentication() {
        return authentication;
    }

    RevocationCheck revocations() {
        return revocations;
    }

    MasterCertificateVerifier masters() {
        return masters;
    }

    /** Knows nobody where there is no provider. */
    Authenticator idTokens() {
        return credentials -> idTokens.flatMap(tokens -> tokens.authenticate(credentials));
    }

    ConsoleBackend console(ConsoleBackend.Server server) {
        return new ConsoleBackend(
                server, settings, seal, new LoginCredentialChecks(authentication, codeFlow, revocations::isRevoked));
    }
}
