package org.nakhoda.apiserver.admission.policy;

import java.util.Map;
import java.util.Set;
import org.nakhoda.api.cel.CelAuthorizer;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;

/** The authorizer's decisions for one user, for CEL expressions. */
record CelAuthorizerAdapter(Authorizer authorizer, UserInfo user) implements CelAuthorizer {
    @Override
    public Answer onPath(String verb, String path) {
        return ask(new Attributes(user, verb, "", "", "", "", "", "", false, path));
    }

    @Override
    public Answer onResource(
            String verb, String group, String resource, String subresource, String namespace, String name) {
        return ask(new Attributes(user, verb, group, "*", resource, subresource, namespace, name, true, ""));
    }

    private Answer ask(Attributes question) {
        Authorizer.Decision decision = authorizer.authorize(question);
        return new Answer(decision.allowed(), decision.reason());
    }

    @Override
    public CelAuthorizer ofServiceAccount(String namespace, String name) {
        String group = UserInfo.GROUP_SERVICE_ACCOUNTS;
        return new CelAuthorizerAdapter(
                authorizer,
                new UserInfo(
                        "system:serviceaccount:" + namespace + ":" + name,
                        "",
                        Set.of(group, group + ":" + namespace, UserInfo.GROUP_AUTHENTICATED),
                        Map.of()));
    }
}
