package org.nakhoda.apiserver.admission.optional;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import tools.jackson.databind.node.ObjectNode;

/** Limits the rate at which Events of the core API are written, with one token bucket for each limit and key. */
public final class EventRateLimit implements AdmissionPlugin {
    private static final GroupResource EVENTS = GroupResource.core("events");

    private final List<Limit> limits;
    private final InstantSource clock;

    private record Bucket(double tokens, Instant at) {}

    private record Limit(String type, int qps, int burst, Cache<String, Bucket> buckets) {
        boolean take(String key, Instant now) {
            AtomicBoolean taken = new AtomicBoolean();
            buckets.asMap().compute(key, (same, before) -> {
                double tokens = before == null
                        ? burst
                        : Math.min(
                                burst,
                                before.tokens
                                        + qps
                                                * Math.max(
                                                        0,
                                                        Duration.between(before.at, now)
                                                                        .toNanos()
                                                                / 1e9));
                taken.set(tokens >= 1);
                return new Bucket(taken.get() ? tokens - 1 : tokens, now);
            });
            return taken.get();
        }
    }

    public EventRateLimit(ConfigFileField config, InstantSource clock) {
        this.clock = clock;
        config.requireKind("Configuration", "eventratelimit.admission.k8s.io", "v1alpha1");
        config.only(List.of("apiVersion", "kind", "limits"));
        this.limits =
                config.get("limits").items().stream().map(EventRateLimit::limit).toList();
        if (limits.isEmpty()) {
            config.get("limits").fault("must have at least one limit");
        }
    }

    private static Limit limit(ConfigFileField limit) {
        limit.only(List.of("type", "qps", "burst", "cacheSize"));
        Stream.of("qps", "burst")
                .map(limit::get)
                .filter(number -> !number.given())
                .forEach(number -> number.fault("is required"));
        return new Limit(
                limit.get("type")
                        .oneOf(List.of("Server", "Namespace", "User", "SourceAndObject"))
                        .orElse(""),
                limit.get("qps").positiveNumber(1),
                limit.get("burst").positiveNumber(1),
                CacheBuilder.newBuilder()
                        .maximumSize(limit.get("cacheSize").positiveNumber(4096))
                        .build());
    }

    @Override
    public String name() {
        return "EventRateLimit";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().resource().equals(EVENTS)
                && !request.dryRun();
    }

    /** Every limit is charged, also when another one rejects the request. */
    @Override
    public void validate(AdmissionRequest request) {
        Instant now = clock.instant();
        List<String> reached = new ArrayList<>();
        for (Limit limit : limits) {
            String key = key(limit.type, request);
            if (!limit.take(key, now)) {
                reached.add("limit reached on type " + limit.type + " for key " + key);
            }
        }
        if (!reached.isEmpty()) {
            throw ApiException.of(Reason.TOO_MANY_REQUESTS, String.join(", ", reached));
        }
    }

    private static String key(String type, AdmissionRequest request) {
        return switch (type) {
            case "Namespace" -> request.namespace();
            case "User" -> request.user().name();
            case "SourceAndObject" -> {
                ObjectNode object = JsonTreeAccessors.child(request.object().deepCopy(), "involvedObject");
                object.retain("apiVersion", "kind", "namespace", "name", "uid");
                yield UUID.nameUUIDFromBytes(
                                (request.object().path("source") + " " + object).getBytes(StandardCharsets.UTF_8))
                        .toString();
            }
            default -> "";
        };
    }
}
