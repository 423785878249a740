package org.nakhoda.apiserver.request;

import java.util.List;

/**
 * Answers requests that are not about stored objects: discovery, OpenAPI, health, metrics, version. The pipeline has
 * authenticated and authorized the caller before it asks.
 */
public interface Route {
    /** Every path that this route serves now. {@code GET /} lists them, and the system tests require an access rule for each. */
    List<String> paths();

    boolean matches(ApiRequest request);

    ApiResponse handle(ApiRequest request);
}
