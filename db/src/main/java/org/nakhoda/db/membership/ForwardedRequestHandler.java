package org.nakhoda.db.membership;

import java.security.cert.X509Certificate;

/** Handles the requests that other masters forward to this one. The store does not interpret them. */
@FunctionalInterface
public interface ForwardedRequestHandler {
    /**
     * Does it, on a thread of the sender's connection, which may wait. If it throws, the sender does not learn whether it was done.
     *
     * @param sender the certificate that the sending master has shown
     */
    byte[] perform(X509Certificate sender, byte[] work);

    /**
     * Does what a leader does in its first moments, over memory that is up to date and without changing anything: the first time takes
     * longer than any after it, and is better had before others wait for it. May take some seconds.
     */
    default void warmUp() throws InterruptedException {}
}
