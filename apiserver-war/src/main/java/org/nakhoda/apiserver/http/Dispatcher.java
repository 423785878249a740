package org.nakhoda.apiserver.http;

/** JAX-RS, as far as HTTP engines need it. */
public interface Dispatcher extends AutoCloseable {
    /** Returns when the visit has asked the API, or was refused. */
    void dispatch(Visit visit);

    @Override
    void close();
}
