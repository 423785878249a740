package org.nakhoda.apiserver.server;

import java.util.List;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.bootstrap.InternalApi;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower passes writes on, so that none has ever gone its way here when it becomes the leader, and all clients wait for the first.
 * This does some dry runs, and looks at the default objects as the leader does before all else. Webhooks and policies are never
 * asked about the kind that is used.
 */
final class WritePathWarmUp implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(WritePathWarmUp.class);
    private static final List<String> COLLECTION =
            List.of("apis", "admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations");

    /** As often as HotSpot sees a method before it compiles it for the first time, and some more. */
    private static final int WRITES = 250;

    private final InternalApi api;
    private final DefaultObjectsInitializer bootstrap;

    WritePathWarmUp(InternalApi api, DefaultObjectsInitializer bootstrap) {
        this.api = api;
        this.bootstrap = bootstrap;
    }

    @Override
    public void run() {
        long begin = System.nanoTime();
        int done = 0;
        for (int i = 0; i < WRITES && !Thread.currentThread().isInterrupted(); i++) {
            done += api.call(write()).status() == 201 ? 1 : 0;
        }
        try {
            bootstrap.run();
        } catch (IllegalStateException e) {
            LOG.debug("Skipping the warm-up: the leader has not created the default objects yet", e);
        }
        LOG.info("Warmed up with {} writes in {} ms", done, (System.nanoTime() - begin) / 1_000_000);
    }

    private static ApiRequest write() {
        return new ApiRequest(
                "POST",
                COLLECTION,
                Map.of("dryRun", List.of("All")),
                Map.of("content-type", ApiResponse.JSON, "accept", ApiResponse.JSON, "user-agent", "kube-apiserver"),
                Json.bytes(Json.object()
                        .put("apiVersion", "admissionregistration.k8s.io/v1")
                        .put("kind", "MutatingWebhookConfiguration")
                        .set("metadata", Json.object().put("name", "warm-up"))),
                new Credentials(null, null),
                DefaultObjectsInitializer.API_SERVER);
    }
}
