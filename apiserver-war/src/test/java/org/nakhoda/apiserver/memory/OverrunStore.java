package org.nakhoda.apiserver.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.WatchStream;

/** A store whose watchers fall behind when a test says so. */
public final class OverrunStore extends MemoryStore {
    private final List<Stream> open = new CopyOnWriteArrayList<>();

    /** All streams that are open lose what they hold, and end. */
    public void overrun() {
        open.forEach(stream -> stream.overrun = true);
    }

    public int openStreams() {
        return open.size();
    }

    @Override
    public WatchStream watch(GroupResource resource, String namespace, Revision after) {
        Stream stream = new Stream(super.watch(resource, namespace, after));
        open.add(stream);
        return stream;
    }

    private final class Stream implements WatchStream {
        private final WatchStream whole;
        private volatile boolean overrun;

        Stream(WatchStream whole) {
            this.whole = whole;
        }

        @Override
        public Batch drain(int max) {
            return overrun ? new Batch(List.of(), Revision.NONE, State.OVERRUN) : whole.drain(max);
        }

        @Override
        public void onReady(Runnable signal) {
            if (overrun) {
                signal.run();
            } else {
                whole.onReady(signal);
            }
        }

        @Override
        public void close() {
            open.remove(this);
            if (overrun) {
                // The stream has ended already, so closing it must not signal.
                whole.onReady(() -> {});
            }
            whole.close();
        }
    }
}
