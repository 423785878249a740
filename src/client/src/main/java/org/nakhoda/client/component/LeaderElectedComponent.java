package org.nakhoda.client.component;

/** A control plane component that acts only while its process is the leader: the scheduler or the controller manager. */
public interface LeaderElectedComponent extends AutoCloseable {
    /** Starts the component if this process leads, and stops it otherwise. Idempotent; does not block. */
    void followLeadership();

    /** Stops the component permanently. Idempotent. */
    @Override
    void close();
}
