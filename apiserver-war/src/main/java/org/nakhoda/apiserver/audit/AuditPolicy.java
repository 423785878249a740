package org.nakhoda.apiserver.audit;

import java.util.List;
import org.nakhoda.apiserver.authn.UserInfo;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestTarget;

/** Kubernetes' audit Policy: the first rule that matches decides, and a request that none matches is not kept. */
record AuditPolicy(List<PolicyRule> rules) {
    static final AuditPolicy NONE = new AuditPolicy(List.of());

    /** @param caller who was authenticated, not who is impersonated; null for nobody */
    Treatment of(UserInfo caller, ApiRequest request, RequestTarget target) {
        for (PolicyRule rule : rules) {
            if (rule.isFor(caller) && rule.isAbout(request, target)) {
                return rule.treatment();
            }
        }
        return Treatment.NONE;
    }

    /** False only if the request is not kept whoever sends it. */
    boolean mayKeep(ApiRequest request, RequestTarget target) {
        for (PolicyRule rule : rules) {
            boolean keeps = rule.treatment().level() != Level.NONE;
            if ((keeps || rule.isForEverybody()) && rule.isAbout(request, target)) {
                return keeps;
            }
        }
        return false;
    }
}
