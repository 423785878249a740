package org.nakhoda.apiserver.transport.websocket;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.UpgradeHeaders;

/** Sends a watch or a log as WebSocket messages, if the request is a WebSocket handshake. Other requests get the plain stream. */
public final class WebSocketResponses {
    /** RFC 6455, section 1.3. */
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private static final String VERSION = "13";
    private static final String BINARY_LOG = "binary.k8s.io";
    private static final String BASE64_LOG = "base64.binary.k8s.io";

    private WebSocketResponses() {}

    public static ApiResponse ofWatch(ApiRequest request, Supplier<ApiResponse> plain) {
        return upgrade(request, false, plain);
    }

    public static ApiResponse ofLog(ApiRequest request, Supplier<ApiResponse> plain) {
        return upgrade(request, true, plain);
    }

    private static ApiResponse upgrade(ApiRequest request, boolean log, Supplier<ApiResponse> plain) {
        if (!request.method().equals("GET") || !UpgradeHeaders.asked(request).equals(UpgradeHeaders.WEBSOCKET)) {
            return plain.get();
        }
        request.header("origin").ifPresent(WebSocketResponses::requireSite);
        Optional<String> key = request.header("sec-websocket-key");
        if (key.isEmpty() || !request.header("sec-websocket-version").equals(Optional.of(VERSION))) {
            return ApiResponse.of(ApiException.badRequest(
                            "the WebSocket handshake needs a Sec-WebSocket-Key and Sec-WebSocket-Version " + VERSION))
                    .with(Map.of("Sec-WebSocket-Version", VERSION));
        }
        List<String> offered = UpgradeHeaders.protocols(request);
        // a watch's messages are the same in all
        Optional<String> protocol =
                log ? logProtocol(offered) : offered.stream().findFirst();
        ApiResponse answer = plain.get();
        if (!(answer.body() instanceof Body.Frames frames)) {
            return answer;
        }
        Map<String, String> headers = new HashMap<>(answer.headers());
        headers.put("Upgrade", UpgradeHeaders.WEBSOCKET);
        headers.put("Connection", "Upgrade");
        headers.put("Sec-WebSocket-Accept", accept(key.get()));
        protocol.ifPresent(chosen -> headers.put("Sec-WebSocket-Protocol", chosen));
        return new ApiResponse(
                ApiResponse.SWITCHING,
                headers,
                log
                        ? WebSocketMessageSource.ofLog(frames, protocol.equals(Optional.of(BASE64_LOG)))
                        : WebSocketMessageSource.ofWatch(frames));
    }

    private static Optional<String> logProtocol(List<String> offered) {
        return offered.stream()
                .filter(protocol -> protocol.equals(BINARY_LOG) || protocol.equals(BASE64_LOG))
                .findFirst();
    }

    /**
     * A browser tells which site asks; what is no site's address, such as that of a frame without rights, is refused. Which site
     * it is makes no difference, as in Kubernetes: who asks is proved by a credential. Other clients need not tell.
     */
    private static void requireSite(String origin) {
        try {
            URI site = new URI(origin);
            if (site.isAbsolute() && site.getHost() != null) {
                return;
            }
        } catch (URISyntaxException e) {
            // refused below
        }
        throw ApiException.of(Reason.FORBIDDEN, "the WebSocket's Origin is invalid: " + origin);
    }

    private static String accept(String key) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-1")
                    .digest((key.strip() + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is not available", e);
        }
    }
}
