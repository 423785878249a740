package org.nakhoda.apiserver.proxy;

import java.net.URI;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;

/** Where a node's agent listens. */
record AgentAddress(String node, String host, int port) {
    /** What a client learns when this agent cannot be reached. */
    ApiException unreachable(Exception why) {
        return ApiException.of(
                Reason.SERVICE_UNAVAILABLE,
                "error dialing backend: node \"" + node + "\" cannot be reached at " + host + ":" + port + ": "
                        + (why.getMessage() == null ? why.getClass().getSimpleName() : why.getMessage()));
    }

    URI uri(String pathAndQuery) {
        return new Endpoint(host, port).uri("https", pathAndQuery);
    }
}
