package org.nakhoda.apiserver.proxy;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.client.connect.BoundedBody;
import org.nakhoda.db.store.ClusterStore;

/** Reads an agent's pages for the master's own use: whole, short, and in time or not at all. No thread waits for one. */
public final class AgentReportFetcher {
    /** A node with a thousand containers has half a megabyte to say. */
    private static final int LONGEST = 4 << 20;

    private final AgentLocator locator;
    private final AgentDialer dialer;

    public AgentReportFetcher(ClusterStore store, AgentDialer dialer) {
        this.locator = new AgentLocator(store);
        this.dialer = dialer;
    }

    /**
     * @param path such as {@code /metrics/resource}
     * @return fails if the node has no agent that answers with 200 within the limit; never throws
     */
    public CompletableFuture<String> read(String node, String path, Duration limit) {
        HttpRequest request;
        AgentAddress agent;
        try {
            agent = locator.locate(node);

            request = HttpRequest.newBuilder(agent.uri(path)).build();
        } catch (ApiException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<HttpResponse<String>> answer = dialer.http(agent)
                .sendAsync(
                        request,
                        head -> new BoundedBody<>(
                                HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8), LONGEST));
        return answer.thenApply(AgentReportFetcher::page)
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                // whoever is too late is listened to no more
                .whenComplete((page, fault) -> answer.cancel(true));
    }

    private static String page(HttpResponse<String> answer) {
        if (answer.statusCode() != 200) {
            throw new CompletionException(
                    new IOException(answer.uri() + " responded with status " + answer.statusCode()));
        }
        return answer.body();
    }
}
