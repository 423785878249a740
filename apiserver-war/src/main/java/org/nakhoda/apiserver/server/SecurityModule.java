package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.TokenVerificationKeys;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.node.NodeAuthorizer;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryCleanup;
import org.nakhoda.apiserver.security.revocation.CertificateInventoryStore;
import org.nakhoda.apiserver.security.revocation.LocalCertificateRecorder;
import org.nakhoda.apiserver.security.serviceaccount.LegacyTokenTracker;
import org.nakhoda.db.store.ClusterStore;

/** Wires up authentication, the inventory of certificates, service account tokens and authorization. */
final class SecurityModule implements AutoCloseable {
    final String issuer;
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

    SecurityModule(ServerContext context) throws IOException {
        ClusterStore store = context.store();
        Clock clock = context.clock();
        Executor executor = context.executor();
        this.issuer = "https://kubernetes.default.svc." + context.settings().clusterDomain();
        this.verificationKeys = TokenVerificationKeys.load(context.pki().resolve("sa.pub"));
        this.legacyTokens = new LegacyTokenTracker(store, context.loopback(), clock, executor);
        this.tokens = new ServiceAccountTokenAuthenticator(
                store, verificationKeys, issuer, List.of(issuer), clock, legacyTokens::shown);
        this.certificates = new CertificateInventoryStore(store, context.api(), DefaultObjectsInitializer.API_SERVER);
        this.inventory = new CertificateInventoryCleanup(certificates, clock, executor, context.timer());
        this.localCertificates = new LocalCertificateRecorder(
                certificates, context.pki(), context.settings().nodeName(), clock, executor);
        this.callers = new AuthenticationModule(context.settings(), store, certificates, tokens, clock, executor);
        this.certificateStreams = new CredentialBoundStreams(executor, context.timer());
        this.rbac = new RbacAuthorizer(store);
        this.nodes = new NodeAuthorizer(store, DefaultObjectsInitializer.nodeRules());
        this.authorizer = new AuthorizerChain(List.of(nodes, rbac));
        this.historyAuthorizer = new AuthorizerChain(List.of(rbac));
    }

    @Override
    public void close() {
        ShutdownSequence.all(certificateStreams, localCertificates, nodes, rbac);
    }
}
