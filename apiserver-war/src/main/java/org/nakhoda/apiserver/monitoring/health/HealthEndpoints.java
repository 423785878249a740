package org.nakhoda.apiserver.monitoring.health;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /livez}, {@code /readyz} and the older {@code /healthz}, each with {@code ?verbose}, {@code ?exclude=NAME} and
 * a path for every check. Anybody may ask, and learns which check failed. The reason is told to {@code system:masters} and, as in
 * Kubernetes, on the path of the single check, which needs a permission of its own.
 */
public final class HealthEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(HealthEndpoints.class);

    private final Map<String, List<HealthCheck>> endpoints;
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final HealthMetrics metrics = new HealthMetrics();

    /**
     * @param live what a restart would help; also answers {@code /healthz}
     * @param ready what must hold as well before traffic is sent here
     */
    public HealthEndpoints(List<HealthCheck> live, List<HealthCheck> ready) {
        List<HealthCheck> all = new ArrayList<>(live);
        all.addAll(ready);
        this.endpoints = Map.of("healthz", List.copyOf(live), "livez", List.copyOf(live), "readyz", List.copyOf(all));
    }

    /** The paths of all checks, each alone and together. */
    public List<String> paths() {
        List<String> paths = new ArrayList<>();
        endpoints.forEach((endpoint, checks) -> {
            paths.add("/" + endpoint);
            checks.forEach(check -> paths.add("/" + endpoint + "/" + check.name()));
        });
        return paths;
    }

    /** @param endpoint {@code healthz}, {@code livez} or {@code readyz} */
    public ApiResponse all(ApiRequest request, String endpoint) {
        Set<String> excluded = new HashSet<>(request.query().getOrDefault("exclude", List.of()));
        StringBuilder report = new StringBuilder();
        boolean seesReasons =
                request.caller() != null && request.caller().groups().contains(UserInfo.GROUP_MASTERS);
        boolean passed = true;
        for (HealthCheck check : endpoints.get(endpoint)) {
            if (excluded.remove(check.name())) {
                report.append("[+]").append(check.name()).append(" excluded: ok\n");
                continue;
            }
            Optional<String> failure = failure(endpoint, check);
            if (failure.isEmpty()) {
                report.append("[+]").append(check.name()).append(" ok\n");
            } else {
                passed = false;
                report.append("[-]")
                        .append(check.name())
                        .append(" failed: ")
                        .append(seesReasons ? failure.get() : "reason withheld")
                        .append('\n');
            }
        }
        if (!excluded.isEmpty()) {
            report.append("warn: some health checks cannot be excluded: there is no ")
                    .append(String.join(", ", excluded))
                    .append('\n');
        }
        report.append(endpoint).append(passed ? " check passed\n" : " check failed\n");
        if (!passed) {
            return ApiResponse.text(500, report.toString());
        }
        return ApiResponse.text(200, request.query().containsKey("verbose") ? report.toString() : "ok");
    }

    public ApiResponse one(String endpoint, String name) {
        for (HealthCheck check : endpoints.get(endpoint)) {
            if (check.name().equals(name)) {
                return failure(endpoint, check)
                        .map(reason -> ApiResponse.text(500, "internal server error: " + reason + "\n"))
                        .orElseGet(() -> ApiResponse.text(200, "ok"));
            }
        }
        throw ApiException.of(Reason.NOT_FOUND, "there is no health check \"" + name + "\"");
    }

    public ApiResponse metrics() {
        return metrics.scrape();
    }

    private Optional<String> failure(String endpoint, HealthCheck check) {
        Optional<String> failure;
        try {
            failure = check.failure().get();
        } catch (RuntimeException e) {
            failure = Optional.of(e.toString());
        }
        metrics.observe(endpoint, check.name(), failure.isEmpty());
        if (failure.isPresent() && failing.add(check.name())) {
            LOG.warn("Health check {} fails: {}", check.name(), failure.get());
        } else if (failure.isEmpty() && failing.remove(check.name())) {
            LOG.info("Health check {} succeeds again", check.name());
        }
        return failure;
    }
}
