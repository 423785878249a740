package org.nakhoda.apiserver.transport.invm;

import io.fabric8.kubernetes.client.http.HttpClient;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.client.metrics.RestClientMetrics;

/** Makes HTTP clients whose requests are one user's and go straight to the JAX-RS application. */
final class InVmHttpClientFactory implements HttpClient.Factory {
    private final ApiHandler api;
    private final UserInfo user;
    private final RestClientMetrics metrics;
    private final Executor executor;

    /** @param executor carries watches to their readers */
    InVmHttpClientFactory(ApiHandler api, UserInfo user, RestClientMetrics metrics, Executor executor) {
        this.metrics = metrics;
        this.api = api;
        this.user = user;
        this.executor = executor;
    }

    @Override
    public InVmHttpClientBuilder newBuilder() {
        return new InVmHttpClientBuilder(this);
    }

    ApiResponse handle(ApiRequest request) {
        long began = System.nanoTime();
        ApiResponse response = api.handle(request.withCaller(user));
        metrics.observe(request.method(), RestClientMetrics.IN_PROCESS, response.status(), began);
        return response;
    }

    Executor executor() {
        return executor;
    }
}
