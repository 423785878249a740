package org.nakhoda.apiserver.routing;

import org.nakhoda.apiserver.request.ApiRouter;

/** A JAX-RS implementation. Creating one loads its classes, which takes about a second and can be done while the store opens. */
public interface JaxRsRuntime extends AutoCloseable {
    /** Starts the API's JAX-RS application. It runs until the runtime is closed. */
    ApiRouter deploy(ResourceServices endpoints, FilterServices services);

    @Override
    void close();
}
