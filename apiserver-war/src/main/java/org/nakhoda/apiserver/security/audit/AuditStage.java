package org.nakhoda.apiserver.security.audit;

/** The stages of a request at which an audit event is emitted. */
enum AuditStage {
    REQUEST_RECEIVED("RequestReceived"),
    /** Of requests that may last; and the only one of those whose caller is not known. */
    RESPONSE_STARTED("ResponseStarted"),
    RESPONSE_COMPLETE("ResponseComplete"),
    /** In place of the one before, after a fault of the server's own. */
    PANIC("Panic");

    private final String text;

    AuditStage(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
