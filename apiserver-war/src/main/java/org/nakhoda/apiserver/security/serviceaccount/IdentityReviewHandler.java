package org.nakhoda.apiserver.security.serviceaccount;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator.Verified;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers the questions of authentication.k8s.io: whose is this token (TokenReview), and who am I (SelfSubjectReview). */
public final class IdentityReviewHandler {
    public static final String GROUP = "authentication.k8s.io";

    private final ServiceAccountTokenAuthenticator tokens;
    private final Authenticator idTokens;
    private final List<String> apiAudiences;

    /**
     * @param idTokens knows the tokens of other issuers, which count as meant for the API
     * @param apiAudiences what a token must be meant for if the question names no audiences
     */
    public IdentityReviewHandler(
            ServiceAccountTokenAuthenticator tokens, Authenticator idTokens, List<String> apiAudiences) {
        this.idTokens = idTokens;
        this.tokens = tokens;
        this.apiAudiences = List.copyOf(apiAudiences);
    }

    public boolean handles(String group, String resource) {
        return group.equals(GROUP) && (resource.equals("tokenreviews") || resource.equals("selfsubjectreviews"));
    }

    /** @return the question with its {@code status} */
    public ObjectNode answer(String resource, ObjectNode question, UserInfo caller) {
        ObjectNode answer = question.deepCopy();
        if (resource.equals("selfsubjectreviews")) {
            describe(answer.putObject("status").putObject("userInfo"), caller);
            return answer;
        }
        String token = question.path("spec").path("token").asString("");
        if (token.isEmpty()) {
            throw ApiException.badRequest("token is required for TokenReview in authentication");
        }
        List<String> audiences = new ArrayList<>();
        for (JsonNode audience : question.path("spec").path("audiences")) {
            audiences.add(audience.asString(""));
        }
        ObjectNode status = answer.putObject("status");
        try {
            var verified = verify(token, audiences.isEmpty() ? apiAudiences : audiences);
            status.put("authenticated", true);
            describe(status.putObject("user"), verified.user());
            verified.audiences().forEach(status.putArray("audiences")::add);
        } catch (ApiException e) {
            status.put("error", e.getMessage());
            status.putObject("user");
        }
        return answer;
    }

    private Verified verify(String token, List<String> audiences) {
        Optional<UserInfo> person = idTokens.authenticate(new Authenticator.Credentials(null, token));
        if (person.isEmpty()) {
            return tokens.verify(token, audiences);
        }
        List<String> meant = audiences.stream().filter(apiAudiences::contains).toList();
        if (meant.isEmpty()) {
            throw ApiException.of(
                    Reason.UNAUTHORIZED, "an ID token is valid only for the API server, not for " + audiences);
        }
        return new Verified(person.get(), meant);
    }

    private static void describe(ObjectNode into, UserInfo user) {
        into.put("username", user.name());
        if (!user.uid().isEmpty()) {
            into.put("uid", user.uid());
        }
        var groups = into.putArray("groups");
        user.groups().stream().sorted().forEach(groups::add);
        if (!user.extra().isEmpty()) {
            ObjectNode extra = into.putObject("extra");
            user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        }
    }
}
