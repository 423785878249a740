package org.nakhoda.apiserver.monitoring.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.DatabaseStatistics;
import org.nakhoda.db.store.EncryptionKeyStatus;
import org.nakhoda.db.store.StoreUsage;

/** What the store does and holds, and its database. {@code apiserver_storage_objects} is Kubernetes' own. */
public final class StoreMetrics {
    private static final String PREFIX = "nakhoda.store.";

    /** From a fast disk's answer to one that is given up on. */
    private static final Duration[] COMMIT_BUCKETS = {
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(2500),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30)
    };

    /** Up to as many as a transaction takes. */
    private static final double[] BATCH_BUCKETS = {1, 2, 4, 8, 16, 32, 64, 128, 256};

    private final ClusterStore store;
    private final MultiGauge objects;
    private final MultiGauge keys;
    private final MultiGauge size;
    private final ExternalCounterAdapter fsyncs;
    private final ExternalCounterAdapter fsyncSeconds;

    public StoreMetrics(MeterRegistry registry, ClusterStore store) {
        this.store = store;
        Timer commits = Timer.builder(PREFIX + "commit")
                .description("Duration of commit transactions")
                .serviceLevelObjectives(COMMIT_BUCKETS)
                .register(registry);
        DistributionSummary batches = DistributionSummary.builder(PREFIX + "batch.changes")
                .description("Changes per commit transaction")
                .serviceLevelObjectives(BATCH_BUCKETS)
                .register(registry);
        Counter changes = Counter.builder(PREFIX + "changes")
                .description("Committed changes")
                .register(registry);
        store.observe((count, took) -> {
            commits.record(took);
            batches.record(count);
            changes.increment(count);
        });
        Gauge.builder(PREFIX + "waiting.writes", store, it -> it.figures().waiting())
                .description("Writes waiting to be committed")
                .register(registry);
        Gauge.builder(PREFIX + "epoch", store, it -> it.epoch().orElse(0L))
                .description("The epoch in which this master is the leader; 0 if it is not")
                .register(registry);
        Gauge.builder(
                        PREFIX + "encryption.rewriting",
                        store,
                        it -> it.keyStatus().use().rewriting() ? 1 : 0)
                .description("1 until all stored documents are encrypted according to the leader's configuration")
                .register(registry);
        registerUsage(registry);
        this.keys = MultiGauge.builder(PREFIX + "encryption.key.needed")
                .description("1 if stored documents need the key, 0 if it can be removed")
                .register(registry);
        this.fsyncs = new ExternalCounterAdapter(
                registry, "nakhoda.database.wal.fsyncs", "", "WAL fsyncs of this master's database");
        this.fsyncSeconds = new ExternalCounterAdapter(
                registry, "nakhoda.database.wal.fsync", "seconds", "Total duration of WAL fsyncs");
        this.size = MultiGauge.builder("apiserver.storage.size.bytes")
                .description("Size of the database on disk")
                .register(registry);
        this.objects = MultiGauge.builder("apiserver.storage.objects")
                .description("Objects by resource")
                .register(registry);
    }

    private void registerUsage(MeterRegistry registry) {
        gauge(registry, "object.bytes", "Estimated heap use of all current objects", StoreUsage::objectBytes);
        gauge(registry, "object.limit.bytes", "Heap that current objects may use", StoreUsage::objectLimit);
        gauge(
                registry,
                "disk.low",
                "1 while writes are rejected because the disk is nearly full",
                usage -> usage.diskLow() ? 1 : 0);
        gauge(registry, "history.bytes", "Size of the history on disk", StoreUsage::historyBytes);
        gauge(registry, "watch.buffer.bytes", "Memory held for watchers that are behind", StoreUsage::watchBytes);
        counter(registry, "rejected.writes", "Writes rejected for lack of disk or memory", StoreUsage::rejectedWrites);
        counter(
                registry,
                "history.trims",
                "Times that the largest namespaces' history was shortened",
                StoreUsage::historyTrims);
        counter(
                registry,
                "watch.evictions",
                "Watchers' buffers freed to bound their memory",
                StoreUsage::watchEvictions);
        counter(
                registry,
                "replayed.changes",
                "Changes written again because the database had lost them",
                StoreUsage::replayedChanges);
        counter(
                registry,
                "data.losses",
                "Times that acknowledged changes were found to be lost",
                StoreUsage::dataLosses);
    }

    private void gauge(MeterRegistry registry, String name, String description, ToLongFunction<StoreUsage> value) {
        Gauge.builder(PREFIX + name, store, it -> value.applyAsLong(it.usage()))
                .description(description)
                .register(registry);
    }

    private void counter(MeterRegistry registry, String name, String description, ToLongFunction<StoreUsage> value) {
        FunctionCounter.builder(PREFIX + name, store, it -> value.applyAsLong(it.usage()))
                .description(description)
                .register(registry);
    }

    /** Brings the figures up to date whose series come and go. Those of a database that is silent go. */
    public void refresh() {
        objects.register(
                store.figures().objects().entrySet().stream()
                        .map(entry -> MultiGauge.Row.of(Tags.of("resource", name(entry.getKey())), entry.getValue()))
                        .toList(),
                true);
        refreshKeys(store.keyStatus());
        Optional<DatabaseStatistics> log = store.databaseStatistics();
        size.register(
                log.stream()
                        .map(it -> MultiGauge.Row.of(Tags.of("storage_cluster_id", "postgresql"), it.bytes()))
                        .toList(),
                true);
        fsyncs.set(log.map(it -> OptionalDouble.of((double) it.count())).orElse(OptionalDouble.empty()));
        fsyncSeconds.set(log.flatMap(DatabaseStatistics::took)
                .map(took -> OptionalDouble.of(took.toNanos() / 1e9))
                .orElse(OptionalDouble.empty()));
    }

    private void refreshKeys(EncryptionKeyStatus status) {
        Set<KeyId> needed = status.use().needed();
        keys.register(
                Stream.concat(status.configured().stream(), needed.stream())
                        .distinct()
                        .map(key -> MultiGauge.Row.of(tags(key), needed.contains(key) ? 1 : 0))
                        .toList(),
                true);
    }

    private static Tags tags(KeyId key) {
        return Tags.of("provider", key.provider(), "name", key.name(), "fingerprint", key.fingerprint());
    }

    private static String name(GroupResource resource) {
        return resource.group().isEmpty() ? resource.resource() : resource.resource() + "." + resource.group();
    }
}
