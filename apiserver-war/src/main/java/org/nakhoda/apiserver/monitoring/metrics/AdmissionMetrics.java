package org.nakhoda.apiserver.monitoring.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.LongStream;
import org.nakhoda.apiserver.admission.AdmissionObserver;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;

/**
 * Webhooks and policies under Kubernetes' names: {@code apiserver_admission_webhook_admission_duration_seconds},
 * {@code apiserver_validating_admission_policy_check_total} and what belongs to them. Labels are the names of configured
 * objects and small closed sets.
 */
public final class AdmissionMetrics implements AdmissionObserver {
    private static final Duration[] WEBHOOK_BUCKETS = millis(5, 25, 100, 500, 1000, 2500, 10_000, 25_000);
    private static final Duration[] POLICY_BUCKETS = millis(1, 10, 100, 1000);

    private final MeterRegistry registry;

    public AdmissionMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void webhook(String name, String type, Operation operation, boolean rejected, long nanos) {
        Tags tags = Tags.of(
                "name", name, "type", type, "operation", operation.name(), "rejected", Boolean.toString(rejected));
        timer("apiserver.admission.webhook.admission.duration", tags, WEBHOOK_BUCKETS)
                .record(Duration.ofNanos(nanos));
        registry.counter("apiserver.admission.webhook.request", tags).increment();
    }

    @Override
    public void validated(String policy, String binding, String action, boolean fault, long nanos) {
        Tags tags = tags(policy, binding, fault).and("enforcement_action", action);
        registry.counter("apiserver.validating.admission.policy.check", tags).increment();
        timer("apiserver.validating.admission.policy.check.duration", tags, POLICY_BUCKETS)
                .record(Duration.ofNanos(nanos));
    }

    @Override
    public void mutated(String policy, String binding, boolean fault, long nanos) {
        Tags tags = tags(policy, binding, fault);
        registry.counter("apiserver.mutating.admission.policy.check", tags).increment();
        timer("apiserver.mutating.admission.policy.check.duration", tags, POLICY_BUCKETS)
                .record(Duration.ofNanos(nanos));
    }

    private static Duration[] millis(long... bounds) {
        return LongStream.of(bounds).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }

    private static Tags tags(String policy, String binding, boolean fault) {
        return Tags.of("policy", policy, "policy_binding", binding, "error_type", fault ? "invalid_error" : "no_error");
    }

    private Timer timer(String name, Tags tags, Duration[] buckets) {
        return Timer.builder(name).tags(tags).serviceLevelObjectives(buckets).register(registry);
    }
}
