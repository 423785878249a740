package org.nakhoda.apiserver.ha.forwarding;

import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.proxy.EndToEndHeaders;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.ForwardedCallerHeader;
import tools.jackson.databind.node.ObjectNode;

/** A request on its way between two masters, with whoever called the first. */
final class ForwardedRequest {
    /** Whether the first has an audit policy. If not, the request is audited by the leader's. */
    private static final String AUDITED = "audited";

    /** Identifies the caller's client certificate: the leader may know of a revocation that the sender has not received yet. */
    private static final String CERTIFICATE = "certificate";

    private ForwardedRequest() {}

    /** @param request with its caller */
    static byte[] write(ApiRequest request) {
        ObjectNode head = Json.object()
                .put("method", request.method())
                .put("uri", request.uri())
                .put("caller", ForwardedCallerHeader.encoded(request.caller()))
                .put(AUDITED, request.audit() != AuditTrail.NONE);
        Optional.ofNullable(request.credentials().clientCertificate())
                .flatMap(CertificateId::ifReadable)
                .ifPresent(id -> head.set(CERTIFICATE, id.json()));
        ObjectNode headers = head.putObject("headers");
        // not compressed between masters: whoever reads them does that
        EndToEndHeaders.ofRequest(request, List.of(), true)
                .forEach(header -> headers.put(header.name(), header.value()));
        return new ForwardingEnvelope(head, request.body()).bytes();
    }

    /**
     * @param sender of the master that sends it on
     * @throws IllegalArgumentException if it is none
     * @throws org.nakhoda.api.status.ApiException if its URI is none, or its caller's certificate is revoked
     */
    static ApiRequest read(byte[] bytes, X509Certificate sender, Predicate<CertificateId> revoked) {
        ForwardingEnvelope letter = ForwardingEnvelope.read(bytes);
        ObjectNode head = letter.head();
        if (CertificateId.read(head.path(CERTIFICATE)).filter(revoked).isPresent()) {
            throw ApiException.of(Reason.UNAUTHORIZED, "Unauthorized");
        }
        String uri = head.path("uri").asString("");
        RequestUri parts = RequestUri.of(uri);
        Map<String, String> headers = new HashMap<>();
        head.path("headers")
                .properties()
                .forEach(e -> headers.put(e.getKey(), e.getValue().asString("")));
        return new ApiRequest(
                head.path("method").asString(""),
                UriDecoder.path(parts.path()),
                UriDecoder.query(parts.query()),
                headers,
                letter.body(),
                new Credentials(sender, null, null, head.path("caller").asString("")),
                null,
                uri,
                null,
                head.path(AUDITED).asBoolean(false) ? new ForwardedAuditTrail() : AuditTrail.NONE);
    }
}
