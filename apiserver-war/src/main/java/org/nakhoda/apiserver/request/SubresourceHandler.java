package org.nakhoda.apiserver.request;

import org.nakhoda.api.catalogue.ResourceType;

/**
 * Answers a subresource (a status, a token, a log, a stream) or a kind that is not stored. The filters have
 * authenticated and authorized the caller before it asks.
 */
public interface SubresourceHandler {
    /** Whether this is the handler of {@code resource/subresource}, such as {@code serviceaccounts}, {@code token}. */
    boolean handles(ResourceType type, String subresource);

    /**
     * @throws org.nakhoda.api.status.ApiException if the request is refused
     */
    ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type);
}
