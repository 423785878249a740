package org.nakhoda.db.membership;

import java.io.IOException;

/** The result of a request that was forwarded to another master's {@link ForwardedRequestHandler}. */
public sealed interface ForwardingResult {
    /** It was done, or refused in the delegate's own way. */
    @SuppressWarnings("ArrayRecordComponent") // read once, never compared
    record Done(byte[] answer) implements ForwardingResult {}

    /** It has certainly not been begun. */
    record NotTaken(String why) implements ForwardingResult {}

    /** It was sent, and nobody knows whether it was done. */
    record Lost(IOException fault) implements ForwardingResult {}
}
