package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.request.SessionStreamTracker;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.VerificationKeys;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.node.NodeAuthorizer;
import org.nakhoda.apiserver.security.revocation.CertificateRecords;
import org.nakhoda.apiserver.security.revocation.InventoryCleanup;
import org.nakhoda.apiserver.security.revocation.LocalCertificates;
import org.nakhoda.apiserver.security.serviceaccount.LegacyTokenTracker;
import org.nakhoda.db.store.ClusterStore;

/** Wires up authentication, the inventory of certificates, service account tokens and authorization. */
final class SecurityModule implements AutoCloseable {
    final String issuer;
    final VerificationKeys verificationKeys;
    final LegacyTokenTracker legacyTokens;
    final ServiceAccountTokenAuthenticator tokens;
    final CertificateRecords certificates;
    final InventoryCleanup inventory;
    final LocalCertificates localCertificates;
    final AuthenticationModule callers;
    final SessionStreamTracker certificateStreams;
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
        this.verificationKeys = VerificationKeys.load(context.pki().resolve("sa.pub"));
        this.legacyTokens = new LegacyTokenTracker(store, context.loopback(), clock, executor);
        this.tokens = new ServiceAccountTokenAuthenticator(
                store, verificationKeys, issuer, List.of(issuer), clock, legacyTokens::shown);
        this.certificates = new CertificateRecords(store, context.api(), DefaultObjectsInitializer.API_SERVER);
        this.inventory = new InventoryCleanup(certificates, clock, executor, context.timer());
        this.localCertificates = new LocalCertificates(
                certificates, context.pki(), context.settings().nodeName(), clock, executor);
        this.callers = new AuthenticationModule(context.settings(), store, certificates, tokens, clock, executor);
        this.certificateStreams = new SessionStreamTracker(executor, context.timer());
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
