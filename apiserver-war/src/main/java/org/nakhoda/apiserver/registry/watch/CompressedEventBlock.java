package org.nakhoda.apiserver.registry.watch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.StoreEvent;

/** Consecutive watch events as one gzip member. A concatenation of members is a valid gzip stream (RFC 1952, section 2.2). */
final class CompressedEventBlock {

    private static final int OVERHEAD = 200;

    private final byte[] gzip;
    private final long[] revisions;

    /** Where each event begins in the uncompressed text. */
    private final int[] offsets;

    private final long createdNanos = System.nanoTime();

    private CompressedEventBlock(byte[] gzip, long[] revisions, int[] offsets) {
        this.gzip = gzip;
        this.revisions = revisions;
        this.offsets = offsets;
    }

    /** Empty if the watch shows none of the changes. */
    static Optional<CompressedEventBlock> of(List<StoreEvent> events, WatchEventEncoder encoder) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        long[] revisions = new long[events.size()];
        int[] offsets = new int[events.size()];
        int shown = 0;
        for (StoreEvent event : events) {
            int offset = text.size();
            encoder.change(event, text);
            if (text.size() > offset) {
                revisions[shown] = event.revision().value();
                offsets[shown++] = offset;
            }
        }
        return shown == 0
                ? Optional.empty()
                : Optional.of(new CompressedEventBlock(
                        gzip(text.toByteArray()), Arrays.copyOf(revisions, shown), Arrays.copyOf(offsets, shown)));
    }

    static byte[] gzip(byte[] text) {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(member)) {
            out.write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return member.toByteArray();
    }

    /** The events after a revision that is before {@link #last}. The caller must not change the result. */
    byte[] after(Revision revision) {
        int first = 0;
        while (revisions[first] <= revision.value()) {
            first++;
        }
        if (first == 0) {
            return gzip;
        }
        try (InputStream text = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            text.skipNBytes(offsets[first]);
            return gzip(text.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Revision last() {
        return new Revision(revisions[revisions.length - 1]);
    }

    long heapBytes() {
        return OVERHEAD + gzip.length + (long) (Long.BYTES + Integer.BYTES) * revisions.length;
    }

    boolean isOlderThan(Duration age, long nowNanos) {
        return nowNanos - createdNanos > age.toNanos();
    }
}
