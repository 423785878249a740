package org.nakhoda.node.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Counts open log, exec, attach and port-forward requests. Each takes heap for as long as its client likes. */
final class StreamLimits {
    static final int MAX_PER_NAMESPACE = 500;
    static final int MAX_TOTAL = 1000;

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final List<String> open = new ArrayList<>();

    /** @return releases the stream; must be run exactly once */
    Runnable acquire(String namespace) throws HttpErrorException {
        synchronized (lock) {
            if (Collections.frequency(open, namespace) >= MAX_PER_NAMESPACE || open.size() >= MAX_TOTAL) {
                throw new HttpErrorException(
                        HttpResponseStatus.TOO_MANY_REQUESTS,
                        "this node allows " + MAX_PER_NAMESPACE
                                + " open log, exec, attach and port-forward streams for a namespace, and " + MAX_TOTAL
                                + " in total; close some");
            }
            open.add(namespace);
        }
        return () -> {
            synchronized (lock) {
                open.remove(namespace);
            }
        };
    }
}
