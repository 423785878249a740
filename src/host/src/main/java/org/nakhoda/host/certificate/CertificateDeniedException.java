package org.nakhoda.host.certificate;

/** The cluster has not given a certificate that was asked for. */
public final class CertificateDeniedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What has become of the request. */
    public enum Reason {
        /** Somebody has decided against it. */
        DENIED,
        /** Its signer does not sign such a thing. */
        NOT_SIGNED,
        /** Nobody has decided yet; the request is still there. */
        UNANSWERED
    }

    private final Reason reason;

    CertificateDeniedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
