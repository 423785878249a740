package org.nakhoda.node.csi;

import io.grpc.Status;
import java.io.IOException;
import java.util.Objects;

/** A call to a CSI driver has failed or timed out. */
final class CsiDriverException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    CsiDriverException(String call, Status status) {
        super(
                call + ": rpc error: code = " + status.getCode() + " desc = "
                        + Objects.requireNonNullElse(status.getDescription(), ""),
                status.getCause());
        this.code = status.getCode();
    }

    /** Whether the driver has certainly not done it, and is not at it any more. */
    boolean isFinal() {
        return switch (code) {
            case CANCELLED, DEADLINE_EXCEEDED, UNAVAILABLE, RESOURCE_EXHAUSTED, ABORTED -> false;
            default -> true;
        };
    }

    boolean isNotFound() {
        return code == Status.Code.NOT_FOUND;
    }

    /** Whether asking for the same again has no prospect. */
    boolean isInfeasible() {
        return code == Status.Code.INVALID_ARGUMENT || code == Status.Code.OUT_OF_RANGE || isNotFound();
    }
}
