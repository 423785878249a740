package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The nodes' agents, as the source of resource metrics. */
@FunctionalInterface
public interface AgentMetricsSource {
    /** @return the page; fails if it is not there within the limit, and never throws */
    CompletableFuture<String> read(String node, String path, Duration limit);
}
