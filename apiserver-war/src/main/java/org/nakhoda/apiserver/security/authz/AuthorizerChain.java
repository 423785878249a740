package org.nakhoda.apiserver.security.authz;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Lets {@code system:masters} do anything; else the first authorizer that allows or denies decides, and the last one that knows says why not. */
public final class AuthorizerChain implements Authorizer {
    private final List<Authorizer> authorizers;

    public AuthorizerChain(List<Authorizer> authorizers) {
        this.authorizers = List.copyOf(authorizers);
    }

    @Override
    public Set<String> namespacesOf(UserInfo user) {
        return authorizers.stream()
                .flatMap(authorizer -> authorizer.namespacesOf(user).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public Decision authorize(Attributes asked) {
        if (asked.user().groups().contains(UserInfo.GROUP_MASTERS)) {
            return Decision.ALLOWED;
        }
        String reason = "";
        for (Authorizer authorizer : authorizers) {
            Decision decision = authorizer.authorize(asked);
            if (decision.allowed() || decision.denied()) {
                return decision;
            }
            if (!decision.reason().isEmpty()) {
                reason = decision.reason();
            }
        }
        return new Decision(false, reason);
    }
}
