package org.nakhoda.apiserver.security.serviceaccount;

import java.math.BigInteger;
import java.util.Base64;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.TokenVerificationKeys;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** OpenID Connect discovery: how anybody outside verifies this cluster's service-account tokens. */
public final class IssuerDiscovery {

    private final TokenIssuers issuers;
    private final TokenVerificationKeys keys;

    public IssuerDiscovery(TokenIssuers issuers, TokenVerificationKeys keys) {
        this.issuers = issuers;
        this.keys = keys;
    }

    public ApiResponse configurationDocument() {
        return response(ApiResponse.JSON, configuration());
    }

    public ApiResponse keySetDocument() {
        return response("application/jwk-set+json", keySet());
    }

    private static ApiResponse response(String type, ObjectNode body) {
        return new ApiResponse(
                200,
                Map.of("Cache-Control", "public, max-age=3600"),
                new ApiResponse.Body.Whole(type, Json.bytes(body)));
    }

    private ObjectNode configuration() {
        ObjectNode answer = Json.object().put("issuer", issuers.current()).put("jwks_uri", issuers.jwksUri());
        answer.putArray("response_types_supported").add("id_token");
        answer.putArray("subject_types_supported").add("public");
        answer.putArray("id_token_signing_alg_values_supported").add("RS256");
        return answer;
    }

    private ObjectNode keySet() {
        ObjectNode answer = Json.object();
        ArrayNode list = answer.putArray("keys");
        keys.all().forEach((id, key) -> list.addObject()
                .put("use", "sig")
                .put("kty", "RSA")
                .put("kid", id)
                .put("alg", "RS256")
                .put("n", encoded(key.getModulus()))
                .put("e", encoded(key.getPublicExponent())));
        return answer;
    }

    private static String encoded(BigInteger number) {
        byte[] bytes = number.toByteArray();
        int skip = bytes[0] == 0 ? 1 : 0;
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(java.util.Arrays.copyOfRange(bytes, skip, bytes.length));
    }
}
