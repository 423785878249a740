package org.nakhoda.db.ha.consensus;

import org.nakhoda.api.json.Json;
import org.nakhoda.db.membership.Member;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A member on its way between masters. */
public final class MemberJson {
    private MemberJson() {}

    public static ObjectNode write(Member member) {
        return Json.object()
                .put("name", member.name())
                .put("address", member.address())
                .put("apiPort", member.apiPort())
                .put("peerPort", member.peerPort())
                .put("raftPort", member.raftPort())
                .put("databasePort", member.databasePort());
    }

    public static Member read(JsonNode json) {
        return new Member(
                json.path("name").asString(""),
                json.path("address").asString(""),
                json.path("apiPort").asInt(0),
                json.path("peerPort").asInt(0),
                json.path("raftPort").asInt(0),
                json.path("databasePort").asInt(0));
    }
}
