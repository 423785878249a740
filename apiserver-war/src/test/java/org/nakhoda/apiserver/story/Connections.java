package org.nakhoda.apiserver.story;

import java.util.Map;

/** Asks for a stream to a pod without upgrading: so far and no further gets one that admission lets through. */
final class Connections {
    private Connections() {}

    /** Why admission does not; empty if it does. */
    static String refusal(String uri) {
        Client.Answer answer = RunningApi.admin().send("POST", uri, Map.of(), new byte[0]);
        String message = answer.json().path("message").asString();
        return answer.status() == 404 || message.equals("Upgrade request required") ? "" : message;
    }
}
