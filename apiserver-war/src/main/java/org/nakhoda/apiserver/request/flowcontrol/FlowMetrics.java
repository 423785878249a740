package org.nakhoda.apiserver.request.flowcontrol;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.nakhoda.apiserver.request.flowcontrol.FlowSchemaCounters.Refused;

/**
 * Flow control under Kubernetes' names, {@code apiserver_flowcontrol_*}. Read when somebody asks: a request only counts.
 * Series are as many as there have been schemas and levels.
 */
final class FlowMetrics {
    private static final String PREFIX = "apiserver.flowcontrol.";

    private final MeterRegistry registry;
    private final Map<Flow, FlowSchemaCounters> counts = new ConcurrentHashMap<>();
    private final Map<String, PriorityLevel> levels = new ConcurrentHashMap<>();

    private record Flow(String schema, String level) {}

    FlowMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** The counts of a schema at a level; the same ones each time. */
    FlowSchemaCounters of(String schema, String level) {
        return counts.computeIfAbsent(new Flow(schema, level), this::register);
    }

    /** All counts of a level's schemas. */
    Collection<FlowSchemaCounters> of(String level) {
        return counts.entrySet().stream()
                .filter(entry -> entry.getKey().level().equals(level))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The levels that there are now. */
    void levels(Map<String, PriorityLevel> now) {
        levels.keySet().retainAll(now.keySet());
        now.forEach((name, level) -> {
            if (levels.put(name, level) == null) {
                register(name);
            }
        });
    }

    private FlowSchemaCounters register(Flow flow) {
        FlowSchemaCounters made = new FlowSchemaCounters();
        String[] tags = {"priority_level", flow.level(), "flow_schema", flow.schema()};
        gauge("current.executing.requests", "Requests that are executing", made::executing, tags);
        gauge("current.executing.seats", "Seats occupied by executing requests", made::executing, tags);
        gauge("current.inqueue.requests", "Requests waiting in queues", made::waiting, tags);
        gauge("current.inqueue.seats", "Seats needed by queued requests", made::waiting, tags);
        FunctionCounter.builder(PREFIX + "dispatched.requests", made, FlowSchemaCounters::dispatched)
                .description("Dispatched requests")
                .tags(tags)
                .register(registry);
        for (Refused reason : Refused.values()) {
            FunctionCounter.builder(PREFIX + "rejected.requests", made, counted -> counted.refusals(reason))
                    .description("Rejected requests")
                    .tags(tags)
                    .tag("reason", reason.text())
                    .register(registry);
        }
        FunctionTimer.builder(
                        PREFIX + "request.wait.duration",
                        made,
                        FlowSchemaCounters::waits,
                        FlowSchemaCounters::waitedNanos,
                        TimeUnit.NANOSECONDS)
                .description("Time that queued requests spent waiting")
                .tags(tags)
                .register(registry);
        return made;
    }

    private void register(String level) {
        limit(level, "nominal.limit.seats", "Nominal seat limit, from the concurrency shares", each -> each.limits()
                .nominal());
        limit(
                level,
                "lower.limit.seats",
                "Lower seat limit, after lending",
                each -> each.limits().nominal() - each.limits().lendable());
        limit(level, "upper.limit.seats", "Upper seat limit, after borrowing", each -> (int) Math.min(
                Integer.MAX_VALUE,
                (long) each.limits().nominal() + each.limits().mostBorrowed()));
        limit(level, "current.limit.seats", "Current seat limit, after lending and borrowing", PriorityLevel::seatsNow);
    }

    private void limit(String level, String name, String description, ToIntFunction<PriorityLevel> value) {
        LongSupplier now = () -> {
            PriorityLevel known = levels.get(level);
            return known == null ? 0 : value.applyAsInt(known);
        };
        gauge(name, description, now, "priority_level", level);
    }

    private void gauge(String name, String description, LongSupplier value, String... tags) {
        Gauge.builder(PREFIX + name, value::getAsLong)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
