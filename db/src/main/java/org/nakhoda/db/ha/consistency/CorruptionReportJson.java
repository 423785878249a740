package org.nakhoda.db.ha.consistency;

import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.peer.PeerRequest;
import tools.jackson.databind.node.ObjectNode;

/** The request by which a follower reports a damaged database to the leader. */
public final class CorruptionReportJson {
    private CorruptionReportJson() {}

    static PeerRequest request(Happening happening) {
        PeerRequest request = PeerRequest.of("damage")
                .with("reason", happening.reason())
                .with("message", happening.message())
                .with("member", happening.member());
        request.about().put("warning", happening.warning());
        return request;
    }

    public static Happening read(ObjectNode about) {
        return new Happening(
                about.path("reason").asString(""),
                about.path("message").asString(""),
                about.path("member").asString(""),
                about.path("warning").asBoolean(true));
    }
}
