package org.nakhoda.apiserver.monitoring.metrics;

import io.prometheus.metrics.core.metrics.Histogram;
import java.util.function.Consumer;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.client.metrics.MetricRegistry;

/** Times an admission plugin, for {@code apiserver_admission_controller_admission_duration_seconds}. */
public final class MeasuredAdmissionPlugin implements AdmissionPlugin {
    private final AdmissionPlugin plugin;
    private final Histogram durations;

    public MeasuredAdmissionPlugin(AdmissionPlugin plugin, MetricRegistry metrics) {
        this.plugin = plugin;
        this.durations = metrics.histogram(
                "apiserver_admission_controller_admission_duration_seconds",
                "Duration of an admission plugin in seconds.",
                new double[] {0.005, 0.025, 0.1, 0.5, 1, 2.5},
                "name",
                "type",
                "operation",
                "rejected");
    }

    @Override
    public String name() {
        return plugin.name();
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return plugin.handles(request);
    }

    @Override
    public void mutate(AdmissionRequest request) {
        timed("admit", request, plugin::mutate);
    }

    @Override
    public void validate(AdmissionRequest request) {
        timed("validate", request, plugin::validate);
    }

    private void timed(String type, AdmissionRequest request, Consumer<AdmissionRequest> step) {
        long began = System.nanoTime();
        String rejected = "true";
        try {
            step.accept(request);
            rejected = "false";
        } finally {
            durations
                    .labelValues(plugin.name(), type, request.operation().name(), rejected)
                    .observe(MetricRegistry.secondsSince(began));
        }
    }
}
