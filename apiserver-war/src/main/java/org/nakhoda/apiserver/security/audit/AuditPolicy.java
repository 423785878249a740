package org.nakhoda.apiserver.security.audit;

import java.util.List;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Kubernetes' audit Policy: the first rule that matches decides, and a request that none matches is not kept. */
record AuditPolicy(List<AuditPolicyRule> rules) {
    static final AuditPolicy NONE = new AuditPolicy(List.of());

    /** @param caller who was authenticated, not who is impersonated; null for nobody */
    AuditDecision of(UserInfo caller, ApiRequest request, RequestInfo target) {
        for (AuditPolicyRule rule : rules) {
            if (rule.isFor(caller) && rule.isAbout(request, target)) {
                return rule.treatment();
            }
        }
        return AuditDecision.NONE;
    }

    /** False only if the request is not kept whoever sends it. */
    boolean mayKeep(ApiRequest request, RequestInfo target) {
        for (AuditPolicyRule rule : rules) {
            boolean keeps = rule.treatment().level() != AuditLevel.NONE;
            if ((keeps || rule.isForEverybody()) && rule.isAbout(request, target)) {
                return keeps;
            }
        }
        return false;
    }
}
