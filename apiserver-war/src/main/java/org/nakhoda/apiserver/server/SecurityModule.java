package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.configfile.ReloadingConfig;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.TokenVerificationKeys;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.node.NodeAuthorizer;
import org.nakhoda.apiserver.security.authz.webhook.AuthorizationConfiguration;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryCleanup;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryStore;
import org.nakhoda.apiserver.security.revocation.LocalCertificateRecorder;
import org.nakhoda.apiserver.security.serviceaccount.LegacyTokenTracker;
import org.nakhoda.apiserver.security.serviceaccount.TokenIssuers;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.db.store.ClusterStore;

/** Wires up authentication, the inventory of certificates, service account tokens and authorization. */
final class SecurityModule implements AutoCloseable {
    final TokenIssuers issuers;
    final TokenVerificationKeys verificationKeys;
    final LegacyTokenTracker legacyTokens;
    final ServiceAccountTokenAuthenticator tokens;
    final CertificateInventoryStore certificates;
    final CertificateInventoryCleanup inventory;
    final LocalCertificateRecorder localCertificates;
    final AuthenticationModule callers;
    final CredentialBoundStreams certificateStreams;
    final RbacAuthorizer rbac;
    final Authorizer authorizer;

    /** Without the node authorizer: a node may read what its pods need now, not what was there before they came. */
    final Authorizer historyAuthorizer;

    private final NodeAuthorizer nodes;
    private final Optional<ReloadingConfig<AuthorizationConfiguration>> authorizationConfig;

    SecurityModule(ServerContext context) throws IOException {
        ClusterStore store = context.store();
        Clock clock = context.clock();
        Executor executor = context.executor();
        this.issuers = TokenIssuers.of(context.settings());
        this.verificationKeys = TokenVerificationKeys.load(context.pki().resolve("sa.pub"));
        this.legacyTokens = new LegacyTokenTracker(store, context.loopback(), clock, executor);
        this.tokens = new ServiceAccountTokenAuthenticator(
                store, verificationKeys, issuers.accepted(), issuers.audiences(), clock, legacyTokens::shown);
        this.certificates = new CertificateInventoryStore(store, context.api(), DefaultObjectsInitializer.API_SERVER);
        this.inventory = new CertificateInventoryCleanup(certificates, clock, executor, context.timer());
        this.localCertificates = new LocalCertificateRecorder(
                certificates, context.pki(), context.settings().nodeName(), clock, executor);
        this.callers = new AuthenticationModule(context, certificates, tokens, issuers.accepted());
        this.certificateStreams = new CredentialBoundStreams(executor, context.timer());
        this.rbac = new RbacAuthorizer(store);
        this.nodes = new NodeAuthorizer(store, DefaultObjectsInitializer.nodeRules());
        this.authorizationConfig = context.settings()
                .access()
                .authorizationConfig()
                .map(file -> new ReloadingConfig<>(
                        Setting.AUTHORIZATION_CONFIG,
                        file,
                        content -> AuthorizationConfiguration.read(
                                content, nodes, rbac, context.metrics(), clock, executor),
                        context.metrics(),
                        executor));
        this.authorizer =
                configured(AuthorizationConfiguration::all).orElseGet(() -> new AuthorizerChain(List.of(nodes, rbac)));
        this.historyAuthorizer =
                configured(AuthorizationConfiguration::withoutNode).orElseGet(() -> new AuthorizerChain(List.of(rbac)));
    }

    private Optional<Authorizer> configured(Function<AuthorizationConfiguration, Authorizer> chain) {
        return authorizationConfig.map(file -> new ConfiguredAuthorizer(() -> chain.apply(file.current())));
    }

    private record ConfiguredAuthorizer(Supplier<Authorizer> current) implements Authorizer {
        @Override
        public Decision authorize(Attributes attributes) {
            return current.get().authorize(attributes);
        }

        @Override
        public Set<String> namespacesOf(UserInfo user) {
            return current.get().namespacesOf(user);
        }

        /** A reload can add a webhook at any time. */
        @Override
        public boolean mayWait() {
            return true;
        }
    }

    void watchConfigFiles(ScheduledExecutorService timer) {
        callers.config.ifPresent(file -> file.watch(timer));
        authorizationConfig.ifPresent(file -> file.watch(timer));
    }

    @Override
    public void close() {
        callers.config.ifPresent(ReloadingConfig::close);
        authorizationConfig.ifPresent(ReloadingConfig::close);
        ShutdownSequence.all(certificateStreams, localCertificates, nodes, rbac);
    }
}
