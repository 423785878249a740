package org.nakhoda.apiserver.security.serviceaccount;

import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Watches over the tokens that live in Secrets, which nobody renews. The day on which one was last shown stands on its Secret,
 * and a ConfigMap says since when that is so. By both a controller finds the tokens that nobody needs, and labels them: these
 * are refused here until somebody takes the label away, or the controller the Secret.
 */
public final class LegacyTokenTracker {
    private static final Logger LOG = LoggerFactory.getLogger(LegacyTokenTracker.class);
    private static final String TYPE = "kubernetes.io/service-account-token";
    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
    private static final String SINCE = "since";
    private static final ResourceKey TRACKING = new ResourceKey(
            GroupResource.core("configmaps"), "kube-system", "kube-apiserver-legacy-service-account-token-tracking");

    /** The uids of the Secrets that are being written: many requests may show a token at once. */
    private final Set<String> writing = ConcurrentHashMap.newKeySet();

    private final ClusterStore store;
    private final LoopbackClient api;
    private final InstantSource clock;
    private final Executor executor;

    /** @param executor for tasks that may wait */
    public LegacyTokenTracker(ClusterStore store, LoopbackClient api, InstantSource clock, Executor executor) {
        this.store = store;
        this.api = api;
        this.clock = clock;
        this.executor = executor;
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    }

    /** Writes down that uses are noted from today on, unless it says so already. */
    public void begin() {
        Optional<ObjectNode> present = store.get(TRACKING).map(object -> (ObjectNode) Json.parse(object.json()));
        if (present.isEmpty()) {
            ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
            map.putObject("metadata").put("namespace", TRACKING.namespace()).put("name", TRACKING.name());
            map.putObject("data").put(SINCE, today().toString());
            api.create(List.of("api", "v1", "namespaces", TRACKING.namespace(), "configmaps"), map);
        } else if (!isDate(present.get().path("data").path(SINCE).asString(""))) {
            present.get().withObject("/data").put(SINCE, today().toString());
            api.update(
                    List.of("api", "v1", "namespaces", TRACKING.namespace(), "configmaps", TRACKING.name()),
                    present.get());
        }
    }

    private static boolean isDate(String text) {
        try {
            LocalDate.parse(text);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /**
     * Somebody has shown a token that is bound to a Secret.
     *
     * @throws ApiException UNAUTHORIZED if such tokens are not taken any more
     */
    public void shown(StoredObject secret) {
        if (!TYPE.equals(secret.fields().get("type"))) {
            return;
        }
        LocalDate today = today();
        String last = secret.labels().getOrDefault(LAST_USED, "");
        // another master's clock may be in tomorrow already
        if (!last.equals(today.toString()) && !last.equals(today.plusDays(1).toString())) {
            note(secret, today);
        }
        if (!secret.labels().getOrDefault(INVALID_SINCE, "").isEmpty()) {
            throw ApiException.of(
                    Reason.UNAUTHORIZED,
                    "[invalid bearer token, the token in secret " + secret.key().namespace() + "/"
                            + secret.key().name()
                            + " was invalidated because it was not used for a long time: request a new one, or"
                            + " remove the secret's label " + INVALID_SINCE + "]");
        }
    }

    private void note(StoredObject secret, LocalDate today) {
        if (!writing.add(secret.uid())) {
            return;
        }
        try {
            executor.execute(() -> {
                try {
                    ObjectNode used = (ObjectNode) Json.parse(secret.json());
                    used.withObject("/metadata").withObject("/labels").put(LAST_USED, today.toString());
                    api.update(
                            List.of(
                                    "api",
                                    "v1",
                                    "namespaces",
                                    secret.key().namespace(),
                                    "secrets",
                                    secret.key().name()),
                            used);
                } finally {
                    writing.remove(secret.uid());
                }
            });
        } catch (RejectedExecutionException e) {
            writing.remove(secret.uid());
            LOG.debug("Server is stopping");
        }
    }
}
