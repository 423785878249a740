package org.nakhoda.apiserver.routing;

import org.nakhoda.apiserver.extension.aggregation.AggregatedApiProxy;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.request.ErrorResponseWriter;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.LeaderForwarding;
import org.nakhoda.apiserver.request.RequestObserver;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.revocation.RevocationCheck;

/**
 * The services that the JAX-RS filters call.
 *
 * @param certificateStreams ends the streams of a client whose certificate is revoked
 */
public record FilterServices(
        RevocationCheck revocations,
        CredentialBoundStreams certificateStreams,
        RequestObserver observer,
        Audit audit,
        AuthenticatorChain authentication,
        LeaderForwarding forwarding,
        FlowControl flowControl,
        Authorizer authorizer,
        AggregatedApiProxy aggregation,
        ErrorResponseWriter errors) {}
