package org.nakhoda.apiserver.view;

import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.apiserver.authz.Authorizer;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Forwarding;
import org.nakhoda.apiserver.request.Refusals;
import org.nakhoda.apiserver.request.Route;
import org.nakhoda.apiserver.resourcemetrics.ResourceMetrics;
import org.nakhoda.db.store.ClusterStore;

/** Below {@code /nakhoda/views}. */
public final class Views implements Route {
    public Views(
            ClusterStore store,
            Catalogue catalogue,
            Authorizer authorizer,
            ApiHandler api,
            Clock clock,
            ScheduledExecutorService timer,
            ExecutorService executor) {}

    public Views(
            ClusterStore store,
            Catalogue catalogue,
            Authorizer authorizer,
            ApiHandler api,
            Clock clock,
            ScheduledExecutorService timer,
            ExecutorService executor,
            Forwarding forwarding,
            ResourceMetrics usage,
            Settings settings) {}

    @Override
    public boolean matches(ApiRequest request) {
        return false;
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        throw Refusals.noSuchPath();
    }
}
