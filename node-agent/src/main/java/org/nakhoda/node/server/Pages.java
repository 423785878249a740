package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.nakhoda.node.stats.NodeFigures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What can be read about the node and its pods. */
public final class Pages {
    private static final Logger LOG = LoggerFactory.getLogger(Pages.class);
    private static final String PLAIN = "text/plain; charset=utf-8";
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String JSON = "application/json";

    private final PodLookup pods;
    private final ContainerLogs logs;
    private final NodeFigures figures;
    private final SystemLogs system;
    private final Checkpoints checkpoints;
    private final String config;
    private final KubernetesSerialization serialization;

    public Pages(
            PodLookup pods,
            ContainerLogs logs,
            NodeFigures figures,
            SystemLogs system,
            Checkpoints checkpoints,
            String config,
            KubernetesSerialization serialization) {
        this.pods = pods;
        this.logs = logs;
        this.figures = figures;
        this.system = system;
        this.checkpoints = checkpoints;
        this.config = config;
        this.serialization = serialization;
    }

    void answer(Channel channel, FullHttpRequest request, QueryStringDecoder uri) throws HttpProblem {
        String path = uri.path();
        HttpMethod method = path.startsWith("/checkpoint/") ? HttpMethod.POST : HttpMethod.GET;
        if (!request.method().equals(method)) {
            throw new HttpProblem(HttpResponseStatus.METHOD_NOT_ALLOWED, "only " + method + " is answered here");
        }
        if (method.equals(HttpMethod.POST)) {
            send(channel, JSON, checkpoints.make(uri));
            return;
        }
        if (SystemLogs.answers(path)) {
            systemLog(channel, uri);
            return;
        }
        if (path.startsWith("/containerLogs/")) {
            logs.answer(channel, uri);
            return;
        }
        switch (path) {
            case "/healthz", "/healthz/ping", "/healthz/syncloop" -> send(channel, PLAIN, "ok");
            case "/pods", "/pods/" -> send(channel, JSON, serialization.asJson(list()));
            case "/configz" -> send(channel, JSON, config);
            case "/metrics" -> send(channel, METRICS, figures.metrics());
            case "/metrics/resource" -> send(channel, METRICS, figures.resources());
            case "/metrics/cadvisor" -> send(channel, METRICS, figures.cadvisor());
            case "/metrics/probes" -> send(channel, METRICS, figures.probes());
            case "/stats/summary" ->
                send(channel, JSON, figures.summary(new Query(uri.parameters()).flag("only_cpu_and_memory")));
            default -> throw HttpProblem.notFound("404 page not found");
        }
    }

    private void systemLog(Channel channel, QueryStringDecoder uri) throws HttpProblem {
        ResponseStream response = new ResponseStream(channel);
        try {
            system.answer(uri, response);
            response.end();
        } catch (IOException e) {
            LOG.debug("{} has broken off: {}", uri.path(), e.toString());
            channel.close();
        }
    }

    private PodList list() {
        return new PodListBuilder().withItems(new ArrayList<>(pods.all())).build();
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
