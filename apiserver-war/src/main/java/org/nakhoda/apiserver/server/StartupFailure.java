package org.nakhoda.apiserver.server;

import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.db.store.StoreException;

/**
 * Why there is no API server yet.
 *
 * @param lasting whether only a repair helps, and no time
 */
record StartupFailure(String message, boolean lasting) {
    static final StartupFailure STARTING = new StartupFailure("the API server is starting", false);
    static final StartupFailure STOPPED = new StartupFailure("the API server has stopped", false);

    /** The cause in the refusal by which the launcher knows that there is nothing to wait for. */
    private static final String NEEDS_REPAIR = "NeedsRepair";

    /** After one more attempt. A database may come back; whatever else fails twice in a row will fail again. */
    StartupFailure then(Throwable failure) {
        Throwable root = failure;
        boolean database = false;
        while (root.getCause() != null) {
            database |= root instanceof StoreException;
            root = root.getCause();
        }
        database |= root instanceof StoreException;
        String reason = root == failure || root.getMessage() == null
                ? String.valueOf(failure.getMessage())
                : failure.getMessage() + " (" + root.getMessage() + ")";
        return new StartupFailure("the API server cannot start: " + reason, this != STARTING && !database);
    }

    ApiException refusal() {
        ApiException refusal = ApiException.of(Reason.SERVICE_UNAVAILABLE, message);
        return lasting ? refusal.because(new StatusCause(NEEDS_REPAIR, message, "")) : refusal;
    }
}
