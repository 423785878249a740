package org.nakhoda.apiserver.ha.forwarding;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.AuditTrail;
import tools.jackson.databind.node.ObjectNode;

/** The response to a {@link ForwardedRequest}. */
final class ForwardedResponse {
    private ForwardedResponse() {}

    /** @param trail with which the request was read */
    static byte[] write(ApiResponse answer, AuditTrail trail) {
        ObjectNode head = Json.object()
                .put("status", answer.status())
                .put("type", answer.body().contentType());
        ObjectNode headers = head.putObject("headers");
        answer.headers().forEach(headers::put);
        if (trail instanceof ForwardedAuditTrail forwarded) {
            head.set("audit", forwarded.notes());
        }
        return new ForwardingEnvelope(head, whole(answer.body())).bytes();
    }

    private static byte[] whole(Body body) {
        if (body instanceof Body.Whole whole) {
            return whole.bytes();
        }
        if (body instanceof Body.Streamed streamed) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            try {
                streamed.writer().write(all);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return all.toByteArray();
        }
        throw new IllegalArgumentException("a forwarded write cannot have a streaming response");
    }

    /**
     * @param trail is told what the leader has noted
     * @throws IllegalArgumentException if it is none
     */
    static ApiResponse read(byte[] bytes, AuditTrail trail) {
        ForwardingEnvelope letter = ForwardingEnvelope.read(bytes);
        ForwardedAuditTrail.replay(letter.head().path("audit"), trail);
        Map<String, String> headers = new HashMap<>();
        letter.head()
                .path("headers")
                .properties()
                .forEach(e -> headers.put(e.getKey(), e.getValue().asString("")));
        return new ApiResponse(
                letter.head().path("status").asInt(0),
                headers,
                new Body.Whole(letter.head().path("type").asString(""), letter.body()));
    }
}
