package org.nakhoda.apiserver.request;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What a request says of the protocol that its connection is to become (RFC 9110, section 7.8). */
public final class UpgradeHeaders {
    public static final String WEBSOCKET = "websocket";
    public static final String PROTOCOLS = "sec-websocket-protocol";

    /** Browsers' scripts set no headers but the list of subprotocols: one's name ends with the token, in base64url. */
    public static final String BEARER_PROTOCOL = "base64url.bearer.authorization.k8s.io.";

    private UpgradeHeaders() {}

    /** In lower case; empty if none is asked for. An offer of HTTP/2 without TLS is passed over. */
    public static String asked(ApiRequest request) {
        return asked(request.headers().get("upgrade"), request.headers().get("connection"));
    }

    /** The same by the values of two headers, each of which may be null. */
    public static String asked(String upgrade, String connection) {
        boolean asked = upgrade != null
                && !upgrade.startsWith("h2")
                && connection != null
                && connection.toLowerCase(Locale.ROOT).contains("upgrade");
        return asked ? upgrade.toLowerCase(Locale.ROOT) : "";
    }

    /** The subprotocols of a WebSocket that the client offers, without the one that carries its token. */
    public static List<String> protocols(ApiRequest request) {
        return Arrays.stream(request.headers().getOrDefault(PROTOCOLS, "").split(",", -1))
                .map(String::strip)
                .filter(protocol -> !protocol.isEmpty() && !protocol.startsWith(BEARER_PROTOCOL))
                .toList();
    }
}
