package org.nakhoda.apiserver.transport.netty;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;

/**
 * The state that the connections of one event loop share.
 *
 * @param workers for what this server answers
 * @param passers for what others answer, who may never do so
 * @param threads for tunnels
 * @param requests a permit for each that may be open, shared by all halls; so are {@code tunnels}
 */
record EventLoopContext(
        HttpToApiAdapter api,
        FairRequestExecutor workers,
        FairRequestExecutor passers,
        Executor threads,
        Semaphore requests,
        Semaphore tunnels,
        SlowClientMemoryBudget idle,
        SlowClientMemoryBudget arriving,
        SlowClientMemoryBudget unread) {

    void sweep() {
        idle.sweep();
        arriving.sweep();
        unread.sweep();
    }

    long bytesHeld() {
        return idle.load() + arriving.load() + unread.load();
    }
}
