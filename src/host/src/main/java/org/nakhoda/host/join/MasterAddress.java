package org.nakhoda.host.join;

import java.net.URI;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.UserErrorException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Where a master's parts are reached by the others; all are at one address. */
public record MasterAddress(String name, String address, int apiPort, int peerPort, int raftPort, int databasePort) {
    static MasterAddress of(Settings settings) {
        return new MasterAddress(
                settings.nodeName(),
                settings.nodeAddress(),
                settings.apiPort(),
                settings.masterPorts().peer(),
                settings.masterPorts().raft(),
                settings.masterPorts().database());
    }

    static MasterAddress read(JsonNode node) throws UserErrorException {
        MasterAddress read = new MasterAddress(
                node.path("name").asString(""),
                node.path("address").asString(""),
                node.path("apiPort").asInt(0),
                node.path("peerPort").asInt(0),
                node.path("raftPort").asInt(0),
                node.path("databasePort").asInt(0));
        if (read.name.isEmpty() || read.address.isEmpty() || read.apiPort == 0 || read.peerPort == 0) {
            throw new UserErrorException(
                    "the API server returned a master without a name, an address or ports: " + node);
        }
        return read;
    }

    /** Without the name, which stands in the metadata. */
    ObjectNode asSpec() {
        return Json.object()
                .put("address", address)
                .put("apiPort", apiPort)
                .put("peerPort", peerPort)
                .put("raftPort", raftPort)
                .put("databasePort", databasePort);
    }

    URI api() {
        return URI.create("https://" + address + ":" + apiPort);
    }
}
