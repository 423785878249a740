package org.nakhoda.apiserver.door;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.nakhoda.apiserver.http.HttpApi;

/**
 * What the connections of one thread share.
 *
 * @param workers for what this server answers
 * @param passers for what others answer, who may never do so
 * @param threads for tunnels
 * @param requests a permit for each that may be open, shared by all halls; so are {@code tunnels}
 */
record Hall(
        HttpApi api,
        Workers workers,
        Workers passers,
        Executor threads,
        Semaphore requests,
        Semaphore tunnels,
        Crowd idle,
        Crowd arriving,
        Crowd unread) {

    void sweep() {
        idle.sweep();
        arriving.sweep();
        unread.sweep();
    }

    long bytesHeld() {
        return idle.load() + arriving.load() + unread.load();
    }
}
