package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.registry.VirtualResourceHandler;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the agents of all ready nodes every ten seconds (thirty in a large cluster) what their containers use. Only the leading master does, and the
 * others send it what they are asked: so each node measures once, however many masters there are, and autoscalers, which work
 * beside the leader, find the figures without a way. Were it only done once somebody asks, the first to ask would find
 * nothing, and there would be no hour to look back on. A new leader has figures after two rounds.
 *
 * <pre>
 *   resting --begin--> collecting --end--> resting
 * </pre>
 */
public final class ResourceMetricsScraper {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceMetricsScraper.class);
    /** A larger cluster is scraped in up to {@link #MAX_SHARDS} parts, one in each round. */
    private static final int NODES_PER_ROUND = 500;

    /** Measurements are current for four rounds. */
    private static final int MAX_SHARDS = 3;

    private static final String PAGE = "/metrics/resource";
    private static final Duration PERIOD = Duration.ofSeconds(10);
    /** Shorter than the period, so that no node is asked twice at a time. */
    private static final Duration LIMIT = Duration.ofSeconds(8);

    private final ClusterStore store;
    private final AgentMetricsSource agents;
    private final InstantSource clock;
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;
    private final ResourceMetricsCache measurements = new ResourceMetricsCache();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();
    private final AtomicInteger rounds = new AtomicInteger();

    /** @param executor for tasks that may wait */
    public ResourceMetricsScraper(
            ClusterStore store,
            AgentMetricsSource agents,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {
        this.store = store;
        this.agents = agents;
        this.clock = clock;
        this.loop = new BackgroundLoop("node metrics scraping", executor, this::round);
        this.timer = timer;
    }

    /** What is known now, as objects of the API. */
    public VirtualResourceHandler.Source objects() {
        return new MetricsApiObjectBuilder(store, measurements, clock);
    }

    /** What some nodes or pods have used together in the last hour: {@code times}, {@code cpu} and {@code memory}. */
    public ObjectNode hour(List<StoredObject> measured) {
        SummedUsageSeries curve = new SummedUsageSeries(clock.instant());
        for (StoredObject object : measured) {
            ResourceKey key = object.key();
            if (key.resource().equals(ReadyNodes.RESOURCE)) {
                measurements.addNode(key.name(), curve);
            } else {
                String node = object.fields().getOrDefault("spec.nodeName", "");
                measurements.addPod(node, new PodName(key.namespace(), key.name()), curve);
            }
        }
        return curve.json();
    }

    public void begin() {
        loop.tick(timer, PERIOD);
        loop.wake();
    }

    /** Asks all at once and waits for none. */
    void round() {
        List<StoredObject> nodes = store.list(ReadyNodes.RESOURCE, "").objects();
        Set<String> names = nodes.stream().map(node -> node.key().name()).collect(Collectors.toSet());
        measurements.retain(names);
        silent.retainAll(names);
        int shards = Math.min(MAX_SHARDS, 1 + nodes.size() / NODES_PER_ROUND);
        int shard = Math.floorMod(rounds.getAndIncrement(), shards);
        List<StoredObject> due = nodes.stream()
                .filter(node -> Math.floorMod(node.key().name().hashCode(), shards) == shard)
                .toList();
        for (String node : ReadyNodes.among(due)) {
            agents.read(node, PAGE, LIMIT)
                    .thenAccept(page ->
                            measurements.learn(node, AgentResourceMetrics.of(page, clock.instant()), clock.instant()))
                    .whenComplete((learnt, fault) -> note(node, fault));
        }
    }

    private void note(String node, Throwable fault) {
        if (fault == null) {
            if (silent.remove(node)) {
                LOG.info("Scraping the metrics of node {} succeeds again", node);
            }
        } else if (silent.add(node)) {
            Throwable why = fault.getCause() == null ? fault : fault.getCause();
            LOG.warn("Failed to scrape the metrics of node {}, retrying: {}", node, why.toString());
        }
    }

    /** Forgets everything: who leads next measures anew. */
    public void end() {
        loop.stopTicking();
        measurements.retain(List.of());
        silent.clear();
    }
}
