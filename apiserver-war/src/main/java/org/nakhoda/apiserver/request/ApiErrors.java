package org.nakhoda.apiserver.request;

import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.db.store.StoreException;

/** The API errors that do not depend on a kind. */
public final class ApiErrors {
    private ApiErrors() {}

    public static ApiException noSuchPath() {
        return ApiException.of(Reason.NOT_FOUND, "the server could not find the requested resource");
    }

    public static ApiException methodNotAllowed() {
        return ApiException.of(
                Reason.METHOD_NOT_ALLOWED, "the server does not allow this method on the requested resource");
    }

    public static ApiException internal() {
        return ApiException.of(Reason.INTERNAL_ERROR, "Internal error occurred: see the server's log for details");
    }

    /** What a write without an outcome means to the client: whether, and how soon, to try again. */
    static ApiException of(StoreException e) {
        return switch (e.reason()) {
            case OVERLOADED ->
                ApiException.tryAgain(
                        Reason.TOO_MANY_REQUESTS,
                        "too many writes are waiting, please try again later",
                        FlowControl.RETRY_AFTER_SECONDS,
                        "");
            case FULL ->
                ApiException.of(Reason.INSUFFICIENT_STORAGE, "the write was rejected because " + e.getMessage());
            case NOT_LEADING ->
                ApiException.tryAgain(
                        Reason.SERVICE_UNAVAILABLE,
                        "this master is not the leader; the write was not applied: try again",
                        FlowControl.RETRY_AFTER_SECONDS,
                        "");
            case UNAVAILABLE ->
                ApiException.tryAgain(
                        Reason.SERVICE_UNAVAILABLE,
                        "the database does not respond; the write was not applied: try again",
                        FlowControl.RETRY_AFTER_SECONDS,
                        "");
            case UNKNOWN_OUTCOME ->
                ApiException.of(
                        Reason.TIMEOUT,
                        "the connection was lost during the commit: the write may or may not have been"
                                + " applied; read before trying again");
        };
    }
}
