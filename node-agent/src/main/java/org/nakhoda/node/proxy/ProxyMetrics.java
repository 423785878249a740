package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;

/** kube-proxy's metrics of rule updates. Thread-safe. */
final class ProxyMetrics {

    private static final String FAMILY = "ip_family";
    private static final double[] PROGRAMMING_BUCKETS = Stream.of(
                    DoubleStream.of(0.25, 0.5),
                    DoubleStream.iterate(1, bound -> bound < 60, bound -> bound + 1),
                    DoubleStream.iterate(60, bound -> bound < 120, bound -> bound + 5),
                    DoubleStream.iterate(120, bound -> bound <= 300, bound -> bound + 30))
            .flatMapToDouble(Function.identity())
            .toArray();

    private final InstantSource clock;
    private final Instant started;
    private volatile Instant lastSynced = Instant.EPOCH;
    private final Histogram syncs;
    private final Histogram programming;
    private final Gauge lastSync;
    private final Counter failures;

    /** The latest change of each slice that is not in effect yet. */
    private final Map<ObjectName, Change> pending = new ConcurrentHashMap<>();

    private record Change(String family, Instant triggered, Instant seen) {}

    ProxyMetrics(MetricRegistry registry, InstantSource clock) {
        this.clock = clock;
        this.started = clock.instant();
        syncs = registry.histogram(
                "kubeproxy_sync_proxy_rules_duration_seconds",
                "Duration of a rule update in seconds.",
                Buckets.exponential(0.001, 2, 15),
                FAMILY);
        programming = registry.histogram(
                "kubeproxy_network_programming_duration_seconds",
                "Time from a change of a pod or Service until it is in effect, in seconds.",
                PROGRAMMING_BUCKETS,
                FAMILY);
        lastSync = registry.gauge(
                "kubeproxy_sync_proxy_rules_last_timestamp_seconds",
                "Time of the last successful rule update.",
                FAMILY);
        failures = registry.counter(
                "kubeproxy_sync_proxy_rules_nftables_sync_failures_total", "Number of failed rule updates.", FAMILY);
    }

    /** Changes from before this process started say nothing about its speed. */
    void changed(Optional<EndpointSlice> before, EndpointSlice after) {
        triggerTime(after)
                .filter(started::isBefore)
                .filter(time -> !before.flatMap(ProxyMetrics::triggerTime).equals(Optional.of(time)))
                .ifPresent(time ->
                        pending.put(ObjectName.of(after), new Change(after.getAddressType(), time, clock.instant())));
    }

    private static Optional<Instant> triggerTime(EndpointSlice slice) {
        try {
            return Optional.ofNullable(slice.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(NetworkExcerpts.TRIGGER_TIME))
                    .map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** @param began when the update read the changes that it has applied */
    void synced(List<IpRange.Family> families, Instant began) {
        Instant now = clock.instant();
        lastSynced = now;
        for (IpRange.Family family : families) {
            syncs.labelValues(label(family)).observe(seconds(began, now));
            lastSync.labelValues(label(family)).set(now.toEpochMilli() / 1000.0);
        }
        pending.forEach((slice, change) -> {
            if (!change.seen.isAfter(began) && pending.remove(slice, change)) {
                programming.labelValues(change.family).observe(seconds(change.triggered, now));
            }
        });
    }

    void failed(List<IpRange.Family> families) {
        families.forEach(family -> failures.labelValues(label(family)).inc());
    }

    Instant lastSynced() {
        return lastSynced;
    }

    private static double seconds(Instant from, Instant to) {
        return from.isAfter(to) ? 0 : Duration.between(from, to).toNanos() / 1e9;
    }

    private static String label(IpRange.Family family) {
        return family == IpRange.Family.IPV4 ? "IPv4" : "IPv6";
    }
}
