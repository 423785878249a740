package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.client.component.ComponentPages;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.node.stats.StatsEndpoints;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The endpoints that report on the node and its pods. */
public final class NodeAndPodInfoEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAndPodInfoEndpoints.class);
    private static final String PLAIN = "text/plain; charset=utf-8";
    private static final String METRICS = MetricRegistry.CONTENT_TYPE;
    private static final String JSON = "application/json";
    private static final String COMPONENT = "kubelet";
    private static final List<String> STATUS_PATHS = List.of("/configz", "/flagz", "/healthz", "/metrics", "/statusz");

    private final PodLookup pods;
    private final ContainerLogsEndpoint logs;
    private final StatsEndpoints stats;
    private final SystemLogsEndpoint system;
    private final CheckpointEndpoint checkpoints;
    private final RunningPodsEndpoint running;
    private final String config;
    private final ComponentPages pages;
    private final KubernetesSerialization serialization;

    public NodeAndPodInfoEndpoints(
            PodLookup pods,
            ContainerLogsEndpoint logs,
            StatsEndpoints stats,
            SystemLogsEndpoint system,
            CheckpointEndpoint checkpoints,
            RunningPodsEndpoint running,
            String config,
            ComponentPages pages,
            KubernetesSerialization serialization) {
        this.pods = pods;
        this.logs = logs;
        this.stats = stats;
        this.system = system;
        this.checkpoints = checkpoints;
        this.running = running;
        this.config = config;
        this.pages = pages;
        this.serialization = serialization;
    }

    void answer(Channel channel, ParsedAgentPath route, String accept) throws HttpErrorException {
        switch (route.endpoint()) {
            case CHECKPOINT -> send(channel, JSON, checkpoints.make(route));
            case SYSTEM_LOGS -> systemLog(channel, route);
            case CONTAINER_LOGS -> logs.answer(channel, route);
            case HEALTH -> send(channel, PLAIN, "ok");
            case PODS -> send(channel, JSON, serialization.asJson(list()));
            case RUNNING_PODS -> send(channel, JSON, serialization.asJson(running.list()));
            case CONFIG -> send(channel, JSON, config);
            case FLAGS -> send(channel, pages.flagz(COMPONENT, accept));
            case STATUS -> send(channel, pages.statusz(COMPONENT, STATUS_PATHS, accept));
            case METRICS -> send(channel, METRICS, stats.metrics());
            case RESOURCE_METRICS -> send(channel, METRICS, stats.resources());
            case CADVISOR_METRICS -> send(channel, METRICS, stats.cadvisor());
            case PROBE_METRICS -> send(channel, METRICS, stats.probes());
            case SLI_METRICS -> send(channel, METRICS, stats.serviceLevelIndicators());
            case SUMMARY -> send(channel, JSON, stats.summary(route.query().flag("only_cpu_and_memory")));
            default -> throw HttpErrorException.notFound("404 page not found");
        }
    }

    private void systemLog(Channel channel, ParsedAgentPath route) throws HttpErrorException {
        ResponseStream response = new ResponseStream(channel);
        try {
            system.answer(route, response);
            response.end();
        } catch (IOException e) {
            LOG.debug("Failed to send a whole system log: {}", e.toString());
            channel.close();
        }
    }

    private PodList list() {
        return new PodListBuilder().withItems(new ArrayList<>(pods.all())).build();
    }

    private static void send(Channel channel, ComponentPages.Page page) {
        send(channel, page.contentType(), page.body());
    }

    private static void send(Channel channel, String type, String body) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes());
        channel.writeAndFlush(response);
    }
}
