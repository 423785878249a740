package org.nakhoda.apiserver.testing;

import java.util.Map;

/** Asks for a stream to a pod without upgrading: so far and no further gets one that admission lets through. */
public final class PodConnectRequests {
    private PodConnectRequests() {}

    /** Why admission does not; empty if it does. */
    public static String refusal(String uri) {
        TestClient.Answer answer = SharedApiServer.admin().send("POST", uri, Map.of(), new byte[0]);
        String message = answer.json().path("message").asString();
        return answer.status() == 404 || message.equals("Upgrade request required") ? "" : message;
    }
}
