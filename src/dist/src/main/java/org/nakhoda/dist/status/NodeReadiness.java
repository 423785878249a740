package org.nakhoda.dist.status;

import java.time.Instant;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.status.ReadinessWaiter.Observation;
import tools.jackson.databind.JsonNode;

/** How far this machine's node is: whether the cluster has it, and takes its agent for it. */
public final class NodeReadiness implements ReadinessWaiter.Probe {
    private static final int NO_RESPONSE = 0;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    /** To ask in the agent's name takes a connection of its own: one of so many looks does. */
    private static final int SELDOM = 10;

    private final Settings settings;
    private final LauncherApiClient api;
    private final LauncherApiClient asNode;
    private final Instant alive;
    private final String path;
    private Observation agent = Observation.waiting("waiting for the node agent");
    private int looks;
    private boolean podNetworkFull;

    /**
     * @param asNode asks with the agent's certificate
     * @param alive when the node's agent must have spoken last
     */
    public NodeReadiness(Settings settings, LauncherApiClient api, LauncherApiClient asNode, Instant alive) {
        this.settings = settings;
        this.api = api;
        this.asNode = asNode;
        this.alive = alive;
        this.path = "/api/v1/nodes/" + settings.nodeName();
    }

    @Override
    public Observation now() throws InterruptedException {
        LauncherApiClient.Response node = api.answer(path);
        boolean spoken = node.ok() && api.nodeAliveSince(settings.nodeName(), alive);
        if (spoken) {
            // another network comes by manifests, for which the cluster has to be up
            boolean whole = LauncherApiClient.isReadyNode(node.body()) || !settings.ownNetwork();
            return whole ? Observation.READY : whyNotReady(Json.parse(node.body()));
        }
        looks++;
        if (looks % SELDOM == 0) {
            agent = agent(asNode.answer(path));
        }
        return agent;
    }

    private Observation whyNotReady(JsonNode node) throws InterruptedException {
        if (hasPodCidr(node)) {
            return Observation.waiting(notReady(node));
        }
        looks++;
        if (looks % SELDOM == 0) {
            podNetworkFull = isPodNetworkFull();
        }
        return podNetworkFull
                ? Observation.broken(
                        "cluster-cidr " + settings.clusterCidrs().get(0) + " is exhausted: other nodes have a /"
                                + settings.nodeCidrMask()
                                + " each. Remove a node, or create a cluster with a larger cluster-cidr or a longer"
                                + " node-cidr-mask")
                : Observation.waiting(notReady(node));
    }

    private boolean isPodNetworkFull() throws InterruptedException {
        LauncherApiClient.Response nodes = api.answer("/api/v1/nodes");
        long parts =
                1L << (settings.nodeCidrMask() - settings.clusterCidrs().get(0).prefixLength());
        return nodes.ok()
                && Json.parse(nodes.body())
                                .path("items")
                                .valueStream()
                                .filter(NodeReadiness::hasPodCidr)
                                .count()
                        >= parts;
    }

    private static boolean hasPodCidr(JsonNode node) {
        return !node.at("/spec/podCIDR").asString("").isEmpty();
    }

    /** @param response to a question that every node's agent may ask */
    private Observation agent(LauncherApiClient.Response response) {
        return switch (response.code()) {
            case NO_RESPONSE ->
                asNode.distrust()
                        .map(why -> Observation.broken(why + "; " + advice()))
                        .orElse(Observation.waiting("waiting for a response from " + settings.apiServer()));
            case UNAUTHORIZED, FORBIDDEN ->
                Observation.broken("the API server rejects the node agent ("
                        + response.message().orElse("HTTP status " + response.code()) + "); " + advice());
            default -> Observation.waiting("waiting for the node agent");
        };
    }

    private String advice() {
        return settings.worker()
                ? "join this machine again: run `nakhoda down --purge` here, then the command that"
                        + " `nakhoda token --worker` prints on a master"
                : "run `nakhoda down`, delete kubelet-client.crt in "
                        + settings.dataDir().resolve("pki") + ", and run `nakhoda up`";
    }

    /** What the agent itself gives as the reason. */
    private static String notReady(JsonNode node) {
        for (JsonNode condition : node.at("/status/conditions")) {
            if ("Ready".equals(condition.path("type").asString(""))) {
                return condition.path("message").asString("");
            }
        }
        return "waiting for the node status";
    }
}
