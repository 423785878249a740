package org.nakhoda.apiserver.security.audit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.config.settings.AuditSettings;

/** Hands each event to the log and the webhook, waits for the log if its mode says so, and counts. */
final class AuditDispatcher {
    private static final BufferedAuditBackend.Batching OF_LOG =
            new BufferedAuditBackend.Batching(10_000, 1_000, Duration.ZERO);

    private final Optional<BufferedAuditBackend> log;
    private final Optional<BufferedAuditBackend> webhook;
    private final List<BufferedAuditBackend> all;
    private final AuditSettings.Mode mode;
    private final LongAdder events = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final Map<AuditLevel, LongAdder> levels = new EnumMap<>(AuditLevel.class);

    AuditDispatcher(AuditSettings settings, Optional<AuditSink> log, Optional<AuditSink> webhook, Executor executor) {
        AuditSettings.Webhook hook = settings.webhook();
        BufferedAuditBackend.Batching ofWebhook =
                new BufferedAuditBackend.Batching(hook.bufferSize(), hook.batchSize(), hook.batchWait());
        this.log = log.map(sink -> new BufferedAuditBackend("log", sink, OF_LOG, executor));
        this.webhook = webhook.map(sink -> new BufferedAuditBackend("webhook", sink, ofWebhook, executor));
        this.all = Stream.concat(this.log.stream(), this.webhook.stream()).toList();
        this.mode = log.isPresent() ? settings.log().mode() : AuditSettings.Mode.BATCH;
        for (AuditLevel level : AuditLevel.values()) {
            levels.put(level, new LongAdder());
        }
    }

    boolean blocking() {
        return mode != AuditSettings.Mode.BATCH;
    }

    void decided(AuditLevel level) {
        levels.get(level).increment();
    }

    /** Never blocks. */
    void recordSoon(byte[] event) {
        events.increment();
        all.forEach(backend -> backend.offer(event));
    }

    /** @return false if it is known that the log does not have it */
    boolean record(byte[] event) {
        if (!blocking()) {
            recordSoon(event);
            return true;
        }
        events.increment();
        webhook.ifPresent(backend -> backend.offer(event));
        return log.orElseThrow().deliver(List.of(event));
    }

    /** @throws ApiException INTERNAL_ERROR if the log does not have it and its mode is strict */
    void recordOrRefuse(byte[] event) {
        if (!record(event) && mode == AuditSettings.Mode.BLOCKING_STRICT) {
            rejected.increment();
            throw ApiException.of(
                    Reason.INTERNAL_ERROR,
                    "Internal error occurred: the request was not processed, because the audit log cannot"
                            + " be written");
        }
    }

    void measure(MeterRegistry registry) {
        count(registry, "event", Tags.empty(), events);
        count(registry, "requests.rejected", Tags.empty(), rejected);
        levels.forEach((level, count) -> count(registry, "level", Tags.of("level", level.toString()), count));
        all.forEach(backend -> count(registry, "error", Tags.of("plugin", backend.name()), backend.lost()));
    }

    private static void count(MeterRegistry registry, String name, Tags tags, Number count) {
        registry.more().counter("apiserver.audit." + name, tags, count);
    }

    void close() {
        all.forEach(BufferedAuditBackend::close);
    }
}
