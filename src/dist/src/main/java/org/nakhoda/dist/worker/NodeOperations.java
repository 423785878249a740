package org.nakhoda.dist.worker;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.certificate.RevocationApi;
import org.nakhoda.dist.masters.MastersApi;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The cluster's nodes: who there is, what runs where, and how one leaves. */
public final class NodeOperations {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String PATH = "/api/v1/nodes";
    private static final int NOT_FOUND = 404;

    private final JoinApiClient api;
    private final Set<String> masters;

    /** @param masters the names of those nodes that are masters, too */
    NodeOperations(JoinApiClient api, Set<String> masters) {
        this.api = api;
        this.masters = Set.copyOf(masters);
    }

    /** @throws UserErrorException if this machine is no master, or does not answer */
    public static NodeOperations of(DataDirectoryLayout layout)
            throws UserErrorException, IOException, GeneralSecurityException, InterruptedException {
        Settings settings = LocalMaster.settings(layout);
        return new NodeOperations(
                JoinApiClient.asAdministrator(settings.apiServer(), layout.pki()),
                MastersApi.of(layout).servers().keySet());
    }

    /** A line for each node. */
    public String table() throws UserErrorException, InterruptedException {
        Map<String, Integer> pods = new TreeMap<>();
        for (JsonNode pod : get("/api/v1/pods").path("items")) {
            pods.merge(pod.at("/spec/nodeName").asString(""), 1, Integer::sum);
        }
        StringBuilder text = new StringBuilder(line("NAME", "ROLE", "STATE", "PODS", "ADDRESS"));
        for (JsonNode node : get(PATH).path("items")) {
            String name = node.at("/metadata/name").asString("");
            text.append(line(
                    name,
                    masters.contains(name) ? "master" : "worker",
                    state(node),
                    Integer.toString(pods.getOrDefault(name, 0)),
                    node.at("/status/addresses/0/address").asString("-")));
        }
        return text.toString();
    }

    private static String line(String name, String role, String state, String pods, String address) {
        return String.format(
                                Locale.ROOT,
                                "%-24s %-7s %-17s %5s  %s",
                                name,
                                role,
                                state,
                                pods,
                                ControlCharacterSanitizer.line(address))
                        .stripTrailing()
                + "\n";
    }

    private static String state(JsonNode node) {
        String ready = LauncherApiClient.isReadyNode(node) ? "ready" : "not ready";
        return node.at("/spec/unschedulable").asBoolean(false) ? ready + ", cordoned" : ready;
    }

    /** A line for each pod of a node, with its phase. */
    public String podTable(String node) throws UserErrorException, InterruptedException {
        require(node);
        List<String> lines = new ArrayList<>();
        for (JsonNode pod : pods(node).path("items")) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%-60s %s%n",
                    DrainPlan.PodName.of(pod),
                    ControlCharacterSanitizer.line(pod.at("/status/phase").asString(""))));
        }
        return lines.isEmpty() ? "No pods run on " + node + ".\n" : String.join("", lines);
    }

    /** No pod comes to the node any more, and those that are there leave it. */
    public void drain(String node, boolean force, ProgressReporter progress)
            throws UserErrorException, InterruptedException {
        require(node);
        new NodeDrainer(this, progress, NodeDrainer.PATIENCE).run(node, force);
    }

    /** Takes a worker out for good and revokes its certificates, after its pods have left it; from one that is dead nobody can ask them to. */
    public void remove(String node, boolean force, ProgressReporter progress)
            throws UserErrorException, InterruptedException {
        if (masters.contains(node)) {
            throw new UserErrorException(node + " is a master: run `nakhoda masters remove " + node
                    + "` first, then this command to remove its node");
        }
        if (LauncherApiClient.isReadyNode(require(node))) {
            drain(node, force, progress);
        } else {
            progress.say("  " + node
                    + " is not ready: its pods are recreated on other nodes, but may still be running there");
        }
        // first, so that its agent cannot register the node again
        if (!new RevocationApi(api).revoke(Revocation.ofUser(Subject.NODE_PREFIX + node, "the node was removed"))) {
            progress.say(
                    "  its certificate stays valid, because a master runs an earlier release; after the upgrade, run"
                            + " `nakhoda certificate revoke --user " + Subject.NODE_PREFIX + node + "`");
        }
        JoinApiClient.Response response = send("DELETE", PATH + "/" + encoded(node), Optional.empty());
        if (!response.ok() && response.code() != NOT_FOUND) {
            throw new UserErrorException("failed to remove " + node + ": " + response.message());
        }
        progress.done(node, "removed");
    }

    private JsonNode require(String node) throws UserErrorException, InterruptedException {
        return find(PATH + "/" + encoded(node))
                .orElseThrow(() -> new UserErrorException("node " + node + " not found; see `nakhoda nodes`"));
    }

    JsonNode pods(String node) throws UserErrorException, InterruptedException {
        return get("/api/v1/pods?fieldSelector=spec.nodeName%3D" + encoded(node));
    }

    /** The scheduler passes it over. */
    void close(String node) throws UserErrorException, InterruptedException {
        ObjectNode present = require(node).asObject();
        present.withObject("/spec").put("unschedulable", true);
        JoinApiClient.Response response = send("PUT", PATH + "/" + encoded(node), Optional.of(present));
        if (response.code() == 409) {
            close(node); // its agent has written meanwhile
        } else if (!response.ok()) {
            throw new UserErrorException("failed to cordon " + node + ": " + response.message());
        }
    }

    private JsonNode get(String path) throws UserErrorException, InterruptedException {
        return find(path).orElseGet(Json::object);
    }

    /** @return empty if it is not there */
    Optional<JsonNode> find(String path) throws UserErrorException, InterruptedException {
        JoinApiClient.Response response = send("GET", path, Optional.empty());
        if (response.code() == NOT_FOUND) {
            return Optional.empty();
        }
        if (!response.ok()) {
            throw new UserErrorException(response.message());
        }
        return response.json();
    }

    JoinApiClient.Response send(String method, String path, Optional<JsonNode> body)
            throws UserErrorException, InterruptedException {
        try {
            return api.call(method, path, body, LIMIT);
        } catch (IOException e) {
            throw new UserErrorException("the API server at " + api.server() + " does not respond (" + e.getMessage()
                    + "); run the same command again, or on another master");
        }
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
