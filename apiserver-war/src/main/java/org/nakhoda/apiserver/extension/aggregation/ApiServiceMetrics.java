package org.nakhoda.apiserver.extension.aggregation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/** The availability of APIServices, read from their status before every scrape so that all masters report it. Thread-safe. */
public final class ApiServiceMetrics {
    private final ApiServiceCache services;
    private final MultiGauge unavailable;
    private final Counter total;
    private final Object lock = new Object();

    /** When each unavailable APIService became so, to count every outage once. */
    @GuardedBy("lock")
    private Map<String, String> outages = Map.of();

    /** One registry would reject the two metrics, because their names differ only by {@code _total}. */
    public ApiServiceMetrics(ClusterStore store, MeterRegistry gauges, MetricRegistry counters) {
        this.services = new ApiServiceCache(store);
        this.unavailable = MultiGauge.builder("aggregator.unavailable.apiservice")
                .description("1 if the APIService is unavailable")
                .register(gauges);
        this.total = counters.counter(
                "aggregator_unavailable_apiservice_total",
                "Number of times that an APIService became unavailable.",
                "name",
                "reason");
    }

    public void refresh() {
        synchronized (lock) {
            List<ApiService> checked = services.all().stream()
                    .filter(service -> !ApiService.condition(service.object()).isMissingNode())
                    .toList();
            unavailable.register(
                    checked.stream()
                            .map(service ->
                                    MultiGauge.Row.of(Tags.of("name", service.name()), service.available() ? 0 : 1))
                            .toList(),
                    true);
            Map<String, String> current = new HashMap<>();
            for (ApiService service : checked) {
                JsonNode condition = ApiService.condition(service.object());
                String since = condition.path("lastTransitionTime").asString("");
                if (!service.available()) {
                    current.put(service.name(), since);
                    if (!since.equals(outages.get(service.name()))) {
                        total.labelValues(
                                        service.name(), condition.path("reason").asString(""))
                                .inc();
                    }
                }
            }
            outages = current;
        }
    }
}
