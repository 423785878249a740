package org.nakhoda.apiserver.registry.watch;

import java.io.ByteArrayOutputStream;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/**
 * A node's gzip-encoded watch. It begins as any watch does, and changes over to the {@link WatchBroadcast} once that has all that it lacks.
 * Bookmarks and the timeout stay with the ordinary stream.
 */
final class BroadcastWatchResponse implements FrameSource {

    private final WatchResponseStream own;
    private final WatchBroadcast.Reader reader;

    private boolean joined;
    private boolean more;

    BroadcastWatchResponse(WatchResponseStream own, WatchBroadcast.Reader reader) {
        this.own = own;
        this.reader = reader;
    }

    @Override
    public byte[] poll() {
        if (own.ended()) {
            return null;
        }
        if (!joined && own.position().filter(reader::startAfter).isPresent()) {
            own.continueWith(reader);
            joined = true;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(0);
        more = joined && reader.take(out);
        byte[] text = own.poll();
        if (text != null) {
            out.writeBytes(CompressedEventBlock.gzip(text));
        }
        return out.size() == 0 ? null : out.toByteArray();
    }

    @Override
    public boolean ended() {
        return own.ended();
    }

    @Override
    public void onReady(Runnable signal) {
        if (more) {
            signal.run();
        } else {
            own.onReady(signal);
        }
    }

    @Override
    public void close() {
        own.close();
        reader.close();
    }
}
