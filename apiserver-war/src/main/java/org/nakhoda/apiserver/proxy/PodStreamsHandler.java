package org.nakhoda.apiserver.proxy;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.db.store.ClusterStore;

/**
 * Answers {@code pods/exec}, {@code pods/attach} and {@code pods/portforward} with a connection to the agent of the pod's node.
 * The agent speaks SPDY/3.1 and the WebSocket protocols.
 */
public final class PodStreamsHandler {
    public static final List<String> SUBRESOURCES =
            Arrays.stream(StreamKind.values()).map(StreamKind::subresource).toList();

    private static final Set<String> WEBSOCKET_PROTOCOLS = Set.of(
            "v5.channel.k8s.io",
            "SPDY/3.1+portforward.k8s.io",
            "v4.channel.k8s.io",
            "v4.base64.channel.k8s.io",
            "channel.k8s.io",
            "base64.channel.k8s.io");

    private final ClusterStore store;
    private final AgentDialer dialer;
    private final AgentLocator locator;

    public PodStreamsHandler(ClusterStore store, AgentDialer dialer) {
        this.store = store;
        this.dialer = dialer;
        this.locator = new AgentLocator(store);
    }

    /** @throws ApiException if there is no such pod or container, the request is no upgrade, or the agent cannot be reached */
    public ApiResponse answer(ApiRequest request, RequestInfo target) {
        StreamKind kind = StreamKind.of(target.subresource()).orElseThrow(ApiErrors::noSuchPath);
        ResolvedPodTarget pod = ResolvedPodTarget.find(store, target.namespace(), target.name());
        requireUpgrade(request);
        pod.requireAssigned();
        String path = kind.agentPath(pod, request);
        AgentAddress agent = locator.locate(pod.node());
        ProxyDestination passage = new ProxyDestination(
                dialer.http(agent),
                dialer.dialer(agent),
                "https",
                List.of(new Endpoint(agent.host(), agent.port())),
                path,
                List.of(),
                true,
                "",
                false);
        return UpgradeProxy.pass(request, passage, agent::unreachable);
    }

    private static void requireUpgrade(ApiRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("POST")) {
            throw ApiErrors.methodNotAllowed();
        }
        String upgrade = UpgradeHeaders.asked(request);
        if (upgrade.isEmpty()) {
            throw ApiException.badRequest("Upgrade request required");
        }
        if (upgrade.equals("spdy/3.1")) {
            return;
        }
        if (!upgrade.equals(UpgradeHeaders.WEBSOCKET)) {
            throw ApiException.badRequest("cannot upgrade to " + upgrade + "; SPDY/3.1 and websocket are supported");
        }
        List<String> offered = UpgradeHeaders.protocols(request);
        if (!offered.isEmpty() && offered.stream().noneMatch(WEBSOCKET_PROTOCOLS::contains)) {
            throw ApiException.of(
                    Reason.FORBIDDEN,
                    "none of the offered WebSocket protocols is supported: " + String.join(", ", offered));
        }
    }
}
