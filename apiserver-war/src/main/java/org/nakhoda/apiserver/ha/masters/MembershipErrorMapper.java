package org.nakhoda.apiserver.ha.masters;

import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.db.membership.MastersException;

/** Translates a rejected change of the masters into an API error. */
public final class MembershipErrorMapper {
    private MembershipErrorMapper() {}

    /** @param name of the master that the request is about */
    public static ApiException of(MastersException refused, String name) {
        return switch (refused.reason()) {
            case NOT_FOUND -> ApiException.notFound(MasterKind.RESOURCE, name);
            case CONFLICT -> ApiException.conflict(MasterKind.RESOURCE, name, refused.getMessage());
            case NOT_LEADING -> ApiException.tryAgain(Reason.SERVICE_UNAVAILABLE, refused.getMessage(), 1, "");
            case FAILED -> ApiException.of(Reason.INTERNAL_ERROR, refused.getMessage());
        };
    }

    /** There are no masters, as far as the store knows, that could be changed. */
    public static ApiException none() {
        return ApiException.of(Reason.SERVICE_UNAVAILABLE, "this cluster's store does not support master operations");
    }
}
