package org.nakhoda.apiserver.transport.http;

/** JAX-RS, as far as HTTP engines need it. */
public interface JaxRsDispatcher extends AutoCloseable {
    /** Returns when the visit has asked the API, or was refused. */
    void dispatch(RequestInvocation visit);

    @Override
    void close();
}
