package org.nakhoda.apiserver.history;

import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.apiserver.authz.Authorizer;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Refusals;
import org.nakhoda.apiserver.request.Route;
import org.nakhoda.db.store.ClusterStore;

/** Below {@code /nakhoda/history}. */
public final class HistoryRoute implements Route {
    public HistoryRoute(ClusterStore store, Catalogue catalogue, Authorizer authorizer) {}

    @Override
    public boolean matches(ApiRequest request) {
        return false;
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        throw Refusals.noSuchPath();
    }
}
