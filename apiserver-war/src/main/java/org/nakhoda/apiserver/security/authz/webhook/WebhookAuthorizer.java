package org.nakhoda.apiserver.security.authz.webhook;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.prometheus.metrics.core.metrics.Counter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.cel.JsonExpression;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.selector.FieldSelector;
import org.nakhoda.api.selector.InvalidSelectorException;
import org.nakhoda.apiserver.configfile.WebhookServer;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.client.connect.BoundedBody;
import org.nakhoda.client.metrics.MetricRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks a webhook with a SubjectAccessReview, and caches its decisions. Thread-safe. */
final class WebhookAuthorizer implements Authorizer {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookAuthorizer.class);
    private static final Decision NO_OPINION = new Decision(false, "");
    private static final int CACHE_ENTRIES = 8192;

    /** Clients choose the names in a request, so larger reviews are not cached. */
    private static final int MAX_CACHED_CHARACTERS = 4096;

    private static final int MAX_RESPONSE_BYTES = 1 << 16;
    private static final int ATTEMPTS = 3;
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500));

    private record Cached(Decision decision, Instant until) {}

    private final String name;
    private final WebhookSettings settings;
    private final InstantSource clock;
    private final Counter evaluations;
    private final AtomicBoolean failing = new AtomicBoolean();
    private final Cache<String, Cached> cache =
            CacheBuilder.newBuilder().maximumSize(CACHE_ENTRIES).build();

    WebhookAuthorizer(String name, WebhookSettings settings, MetricRegistry metrics, InstantSource clock) {
        this.name = name;
        this.settings = settings;
        this.clock = clock;
        this.evaluations = metrics.counter(
                "apiserver_authorization_webhook_evaluations_total",
                "Calls of authorization webhooks, by result.",
                "name",
                "result");
    }

    @Override
    public Decision authorize(Attributes attributes) {
        ObjectNode spec = spec(attributes);
        try {
            return matches(spec) ? cachedOrAsked(spec) : NO_OPINION;
        } catch (ExpressionException e) {
            return failure("a match condition failed: " + e.getMessage());
        } catch (IOException e) {
            evaluations.labelValues(name, "error").inc();
            return failure(e.getMessage());
        }
    }

    /** A condition that is false outweighs one that fails. */
    private boolean matches(JsonNode spec) throws ExpressionException {
        ExpressionException failure = null;
        for (JsonExpression condition : settings.matchConditions()) {
            try {
                if (!condition.holds(spec)) {
                    return false;
                }
            } catch (ExpressionException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    /** The client learns only which authorizer failed: the cause can name the webhook's address. */
    private Decision failure(String cause) {
        if (!failing.getAndSet(true)) {
            LOG.warn("Authorization webhook {} failed, applying its failurePolicy: {}", name, cause);
        }
        return new Decision(false, settings.deniesOnFailure(), "the authorization webhook " + name + " failed");
    }

    private Decision cachedOrAsked(ObjectNode spec) throws IOException {
        String key = spec.toString();
        Cached cached = cache.getIfPresent(key);
        if (cached != null && clock.instant().isBefore(cached.until)) {
            return cached.decision;
        }
        JsonNode status = ask(spec).path("status");
        boolean denied = status.path("denied").booleanValue(false);
        Decision decision = new Decision(
                !denied && status.path("allowed").booleanValue(false),
                denied,
                status.path("reason").stringValue(""));
        evaluations.labelValues(name, "success").inc();
        if (failing.getAndSet(false)) {
            LOG.info("Authorization webhook {} responds again", name);
        }
        Duration ttl = decision.allowed() ? settings.authorizedTtl() : settings.unauthorizedTtl();
        if (!ttl.isZero() && key.length() + decision.reason().length() <= MAX_CACHED_CHARACTERS) {
            cache.put(key, new Cached(decision, clock.instant().plus(ttl)));
        }
        return decision;
    }

    /** All attempts together take no longer than the timeout. */
    private JsonNode ask(ObjectNode spec) throws IOException {
        if (settings.version().equals("v1beta1")) {
            spec.set("group", spec.remove("groups"));
        }
        byte[] review = Json.bytes(Json.object()
                .put("apiVersion", "authorization.k8s.io/" + settings.version())
                .put("kind", "SubjectAccessReview")
                .set("spec", spec));
        long deadline = System.nanoTime() + settings.timeout().toNanos();
        try {
            for (int attempt = 1; ; attempt++) {
                Duration pause = BACKOFF.delay(attempt - 1);
                try {
                    return post(review, deadline);
                } catch (IOException e) {
                    if (attempt == ATTEMPTS || deadline - System.nanoTime() <= pause.toNanos()) {
                        throw e;
                    }
                }
                Thread.sleep(pause.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        }
    }

    private JsonNode post(byte[] review, long deadline) throws IOException, InterruptedException {
        WebhookServer server = settings.server();
        Future<HttpResponse<byte[]>> call = server.client()
                .sendAsync(server.post(review, settings.timeout()), BoundedBody.bytes(MAX_RESPONSE_BYTES));
        try {
            HttpResponse<byte[]> response = call.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (response.statusCode() / 100 != 2) {
                throw new IOException("it responded with status " + response.statusCode());
            }
            JsonNode answer = Json.parse(response.body());
            if (!answer.path("status").isObject()) {
                throw new IOException("its response has no status");
            }
            return answer;
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (TimeoutException e) {
            throw new IOException(
                    "it did not respond within " + settings.timeout().toMillis() + " ms", e);
        } catch (JacksonException e) {
            throw new IOException("its response is not JSON", e);
        } finally {
            call.cancel(true);
        }
    }

    /** Empty fields are included, so that match conditions can read them without {@code has()}. */
    private static ObjectNode spec(Attributes asked) {
        UserInfo user = asked.user();
        ObjectNode spec = Json.object().put("user", user.name()).put("uid", user.uid());
        user.groups().stream().sorted().forEach(spec.putArray("groups")::add);
        ObjectNode extra = spec.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        if (!asked.resourceRequest()) {
            spec.putObject("nonResourceAttributes").put("path", asked.path()).put("verb", asked.verb());
            return spec;
        }
        ObjectNode resource = spec.putObject("resourceAttributes")
                .put("namespace", asked.namespace())
                .put("verb", asked.verb())
                .put("group", asked.group())
                .put("version", asked.version())
                .put("resource", asked.resource())
                .put("subresource", asked.subresource())
                .put("name", asked.name());
        for (FieldSelector.Term term : terms(asked.fieldSelector())) {
            resource.withObjectProperty("fieldSelector")
                    .withArrayProperty("requirements")
                    .addObject()
                    .put("key", term.field())
                    .put("operator", term.equal() ? "In" : "NotIn")
                    .putArray("values")
                    .add(term.value());
        }
        return spec;
    }

    /** Without its selector a request asks for more, so leaving an invalid one out is safe. */
    private static List<FieldSelector.Term> terms(String selector) {
        try {
            return FieldSelector.parse(selector).terms();
        } catch (InvalidSelectorException e) {
            return List.of();
        }
    }
}
