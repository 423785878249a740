package org.nakhoda.db.peer;

import java.io.IOException;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request from one master to another.
 *
 * @param name of what is asked for
 * @param about its parameters
 */
public record PeerRequest(String name, ObjectNode about) {
    public static PeerRequest of(String name) {
        return new PeerRequest(name, Json.object());
    }

    public PeerRequest with(String parameter, long value) {
        about.put(parameter, value);
        return this;
    }

    public PeerRequest with(String parameter, String value) {
        about.put(parameter, value);
        return this;
    }

    PeerFrame frame() {
        ObjectNode whole = Json.object();
        whole.put("ask", name);
        whole.set("about", about);
        return new PeerFrame(PeerFrame.JSON, Json.mapper().writeValueAsBytes(whole));
    }

    static PeerRequest read(PeerFrame frame) throws IOException {
        JsonNode whole = frame.json();
        return new PeerRequest(
                whole.path("ask").asString(""),
                whole.path("about") instanceof ObjectNode about ? about : Json.object());
    }
}
