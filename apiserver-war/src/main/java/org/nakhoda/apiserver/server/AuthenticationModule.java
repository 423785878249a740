package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.configfile.ReloadingConfig;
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
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.oidc.AuthenticationConfiguration;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow;
import org.nakhoda.apiserver.security.oidc.IdTokenAuthenticator;
import org.nakhoda.apiserver.security.oidc.OidcProviderClient;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryStore;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.config.settings.Setting;

/** Wires up the authenticators. */
final class AuthenticationModule {
    final Optional<ReloadingConfig<AuthenticationConfiguration>> config;
    private final LoginSettings settings;
    private final SessionCipher seal;
    private final List<Authenticator> externalIssuers = new ArrayList<>();
    private final Optional<AuthorizationCodeFlow> codeFlow;
    private final MasterCertificateVerifier masters;
    private final RevocationCheck revocations;
    private final AuthenticatorChain authentication;

    /** @throws IllegalArgumentException if a file that the settings name cannot be used */
    AuthenticationModule(
            ServerContext context,
            CertificateInventoryStore certificates,
            ServiceAccountTokenAuthenticator accounts,
            List<String> accountIssuers)
            throws IOException {
        Clock clock = context.clock();
        Executor executor = context.executor();
        this.settings = context.settings().login();
        this.seal = new SessionCipher(context.pki().resolve("sa.key"));
        this.masters = MasterCertificateVerifier.load(context.pki().resolve("masters-ca.crt"));
        this.revocations = new RevocationCheck(certificates, masters);

        Optional<OidcProviderClient> provider = settings.oidc().on()
                ? Optional.of(new OidcProviderClient(settings.oidc(), executor))
                : Optional.empty();
        Optional<IdTokenAuthenticator> idTokens =
                provider.map(it -> new IdTokenAuthenticator(settings.oidc(), it, clock, executor));
        this.codeFlow = provider.map(it -> new AuthorizationCodeFlow(it, idTokens.orElseThrow()));
        idTokens.ifPresent(externalIssuers::add);

        Set<String> taken = new HashSet<>(accountIssuers);
        taken.add(settings.oidc().issuer());
        this.config = context.settings()
                .access()
                .authenticationConfig()
                .map(file -> new ReloadingConfig<>(
                        Setting.AUTHENTICATION_CONFIG,
                        file,
                        content -> new AuthenticationConfiguration(content, taken, clock, executor),
                        context.metrics(),
                        executor));
        config.map(ConfiguredIssuers::new).ifPresent(externalIssuers::add);

        List<Authenticator> ways = new ArrayList<>(List.of(
                revocations,
                new ForwardedCallerAuthenticator(masters, clock),
                new ClientCertificateAuthenticator(clock),
                new BootstrapTokenAuthenticator(context.store(), clock)));
        ways.addAll(externalIssuers);
        // last, for it refuses all tokens but its own
        ways.add(accounts);
        this.authentication = config.map(file ->
                        new AuthenticatorChain(ways, path -> file.current().allowsAnonymous(path)))
                .orElseGet(() -> new AuthenticatorChain(ways));
    }

    private record ConfiguredIssuers(ReloadingConfig<AuthenticationConfiguration> file) implements Authenticator {
        @Override
        public Optional<UserInfo> authenticate(Credentials credentials) {
            return file.current().authenticate(credentials);
        }

        @Override
        public boolean mayWait(Credentials credentials) {
            return file.current().mayWait(credentials);
        }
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

    /** Knows the tokens of all issuers outside the cluster. */
    Authenticator idTokens() {
        return credentials -> externalIssuers.stream()
                .flatMap(issuer -> issuer.authenticate(credentials).stream())
                .findFirst();
    }

    ConsoleBackend console(ConsoleBackend.Server server) {
        return new ConsoleBackend(
                server, settings, seal, new LoginCredentialChecks(authentication, codeFlow, revocations::isRevoked));
    }
}
