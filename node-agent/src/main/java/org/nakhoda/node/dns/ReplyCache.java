package org.nakhoda.node.dns;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/** The replies of upstream servers, kept for their TTL as by CoreDNS's {@code cache 30}. When it is full, the least recently used go. */
final class ReplyCache {
    private static final int ENTRY_BYTES = 256;
    private static final int RECORD_BYTES = 128;

    private final long capacityBytes;
    private final LongSupplier nanoTime;
    private final Map<QueryCacheKey, Cached> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    private record Cached(Reply reply, long storedAt, long bytes) {}

    ReplyCache(long capacityBytes, LongSupplier nanoTime) {
        this.capacityBytes = capacityBytes;
        this.nanoTime = nanoTime;
    }

    /** With the TTL that is left. */
    Optional<Reply> get(QueryCacheKey question) {
        Cached cached = entries.get(question);
        if (cached == null) {
            return Optional.empty();
        }
        long left = cached.reply().ttl() - TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - cached.storedAt());
        if (left <= 0) {
            bytes -= entries.remove(question).bytes();
            return Optional.empty();
        }
        return Optional.of(cached.reply().withTtl((int) left));
    }

    void put(QueryCacheKey question, Reply reply) {
        if (!cacheable(reply)) {
            return;
        }
        long size = ENTRY_BYTES
                + question.name().length()
                + Stream.of(reply.answer(), reply.authority(), reply.additional())
                        .flatMap(List::stream)
                        .mapToLong(record ->
                                RECORD_BYTES + record.getName().length() + record.rdataToWireCanonical().length)
                        .sum();
        Cached replaced = entries.put(question, new Cached(reply, nanoTime.getAsLong(), size));
        bytes += size - (replaced == null ? 0 : replaced.bytes());
        for (Iterator<Cached> oldest = entries.values().iterator(); bytes > capacityBytes; oldest.remove()) {
            bytes -= oldest.next().bytes();
        }
    }

    private static boolean cacheable(Reply reply) {
        return !reply.flags().contains(Flags.TC)
                && switch (reply.rcode()) {
                    case Rcode.NOERROR, Rcode.SERVFAIL, Rcode.NOTIMP -> true;
                    case Rcode.NXDOMAIN ->
                        reply.authority().stream().anyMatch(record -> record.getType() == Type.SOA); // RFC 2308, 5
                    default -> false;
                };
    }
}
