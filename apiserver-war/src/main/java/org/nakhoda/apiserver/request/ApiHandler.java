package org.nakhoda.apiserver.request;

/** Handles API requests. Errors are responses; nothing is thrown. */
@FunctionalInterface
public interface ApiHandler {
    ApiResponse handle(ApiRequest request);
}
