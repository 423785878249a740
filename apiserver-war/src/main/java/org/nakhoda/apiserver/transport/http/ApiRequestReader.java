package org.nakhoda.apiserver.transport.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ImpersonationHeaders;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.ForwardedCallerHeader;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** From HTTP to an {@link ApiRequest}. */
final class ApiRequestReader {
    /** The name of a request, by which its traces in several servers are found: the client's own, or one that is made here. */
    static final String AUDIT_ID = "audit-id";

    private static final int LONGEST_AUDIT_ID = 64;
    private static final String BEARER = "bearer ";

    /** Their bodies mean nothing here. */
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    private ApiRequestReader() {}

    /** @throws ApiException if the request cannot be decoded */
    static ApiRequest read(RequestHead head, byte[] body, StreamedRequestBody upload, ProxiedPathMatcher passedOn) {
        RequestUri uri = head.uri();
        if (!uri.path().startsWith("/")) {
            throw ApiException.badRequest("the request path must start with a slash");
        }

        Map<String, String> headers = new HashMap<>();
        UserInfo impersonated = headers(head, headers);
        headers.compute(
                AUDIT_ID, (name, given) -> given == null || given.length() > LONGEST_AUDIT_ID ? newId() : given);
        // as every proxy does: the audit log, and a server that the request is passed on to, are to know where it came
        // from
        headers.merge("x-forwarded-for", head.address(), (others, client) -> others + ", " + client);
        Credentials credentials = new Credentials(
                head.certificate(),
                token(head, headers),
                impersonated,
                headers.remove(ForwardedCallerHeader.HEADER.toLowerCase(Locale.ROOT)));
        return new ApiRequest(
                head.method(),
                UriDecoder.path(uri.path(), passedOn),
                UriDecoder.query(uri.query()),
                headers,
                READING.contains(head.method()) ? new byte[0] : body,
                credentials,
                null,
                uri.toString(),
                upload);
    }

    /** Random, but no secret: the strong source of randomness would cost more than the rest of the request's head. */
    private static String newId() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new UUID(random.nextLong() & ~0xF000L | 0x4000L, random.nextLong() >>> 2 | 1L << 63).toString();
    }

    /** @return whom the caller wants to be, which is told in headers that nobody else gets to see; null if nobody else */
    private static UserInfo headers(RequestHead head, Map<String, String> headers) {
        Map<String, List<String>> impersonation = new HashMap<>();
        Map<String, StringJoiner> repeated = new HashMap<>();
        for (Map.Entry<String, String> header : head.headers()) {
            String name = header.getKey();
            if (ImpersonationHeaders.claimed(name)) {
                impersonation.computeIfAbsent(name, same -> new ArrayList<>()).add(header.getValue());
                continue;
            }
            String first = headers.putIfAbsent(name, header.getValue());
            if (first != null) {
                repeated.computeIfAbsent(name, same -> new StringJoiner(name.equals("cookie") ? "; " : ", ").add(first))
                        .add(header.getValue());
            }
        }
        repeated.forEach((name, values) -> headers.put(name, values.toString()));
        return impersonation.isEmpty() ? null : ImpersonationHeaders.wanted(impersonation);
    }

    private static String token(RequestHead head, Map<String, String> headers) {
        String authorization = head.header("authorization");
        if (authorization == null) {
            return headers.containsKey(UpgradeHeaders.PROTOCOLS)
                    ? protocolToken(headers.get(UpgradeHeaders.PROTOCOLS))
                    : null;
        }
        boolean bearer = authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                && authorization.length() > BEARER.length();
        return bearer ? authorization.substring(BEARER.length()).strip() : null;
    }

    private static String protocolToken(String protocols) {
        for (String protocol : protocols.split(",")) {
            String name = protocol.strip();
            if (name.startsWith(UpgradeHeaders.BEARER_PROTOCOL)) {
                try {
                    byte[] token =
                            Base64.getUrlDecoder().decode(name.substring(UpgradeHeaders.BEARER_PROTOCOL.length()));
                    return new String(token, StandardCharsets.UTF_8);
                } catch (IllegalArgumentException e) {
                    throw ApiException.of(Reason.UNAUTHORIZED, "the token in Sec-WebSocket-Protocol is not base64url");
                }
            }
        }
        return null;
    }
}
