package org.nakhoda.apiserver.request;

import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;

/** What the {@link Audit} is told of one request, in the order of these methods. None blocks unless {@link Audit#mayBlock}. */
public interface AuditTrail {
    /** Where there is no audit policy. */
    AuditTrail NONE = new AuditTrail() {};

    /** The annotation that says whether the caller may; {@link #ALLOW} if so. */
    String DECISION = "authorization.k8s.io/decision";

    String ALLOW = "allow";

    /**
     * Not called if nobody could be authenticated.
     *
     * @throws org.nakhoda.api.status.ApiException if the request has to be recorded and cannot be
     */
    default void authenticated(UserInfo caller) {}

    /** Whether annotations may be of use: what costs something need not be found out otherwise. */
    default boolean kept() {
        return false;
    }

    /** The authorizer to ask whether the caller may act as somebody else: the trail learns from it by which right. */
    default Authorizer ofImpersonation(Authorizer authorizer) {
        return authorizer;
    }

    default void actsAs(UserInfo other) {}

    /** The authorizer to ask about the request itself: its decision is noted. */
    default Authorizer ofRequest(Authorizer authorizer) {
        if (!kept()) {
            return authorizer;
        }
        return asked -> {
            Authorizer.Decision decision = authorizer.authorize(asked);
            annotate(DECISION, decision.allowed() ? ALLOW : "forbid");
            annotate("authorization.k8s.io/reason", decision.reason());
            return decision;
        };
    }

    /** What is noted first under a key stays. From any thread. */
    default void annotate(String key, String value) {}

    /** The same for a value that shows parts of the object: it is kept only where the request's body is. */
    default void annotateContent(String key, String value) {}

    /** The server has met a fault of its own. */
    default void panicked() {}

    /** @return what is to be sent in its place, which says the same */
    default ApiResponse answered(ApiResponse response) {
        return response;
    }

    /** Frames or an upgraded stream have ended. From any thread, any number of times; never blocks. */
    default void ended() {}
}
