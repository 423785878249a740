package org.nakhoda.apiserver.transport.netty;

import java.time.Duration;

/**
 * The limits on what all clients may use together. The manual lists them in reference/limits.md.
 *
 * @param connections that are open
 * @param requests that are open, watches too
 * @param tunnels upgraded connections to other servers, each of which has two threads
 * @param idle connections without a request
 * @param arriving requests that nobody works on yet
 * @param unread answers that their clients have not taken
 */
public record TransportLimits(int connections, int requests, int tunnels, Room idle, Room arriving, Room unread) {
    public static final TransportLimits DEFAULT = new TransportLimits(
            // one for each 40 KiB of heap; a node agent has about ten
            (int) Math.max(20_000, Math.min(100_000, Runtime.getRuntime().maxMemory() / (40 << 10))),
            100_000,
            2_000,
            new Room(128 << 20, Duration.ofMinutes(5)),
            new Room(128 << 20, Duration.ofMinutes(1)),
            new Room(192 << 20, Duration.ofMinutes(15)));

    /** Bytes of a request's address, and of its headers. */
    static final int HEAD = 256 * 1024;

    static final int HEADERS = 2_000;

    /** Open requests of one HTTP/2 connection. */
    static final int STREAMS = 1_000;

    /** Streams that one connection may reset in {@link #RESET_SECONDS}: a client that ends all its watches resets them all. */
    static final int RESETS = 10 * STREAMS;

    static final int RESET_SECONDS = 10;

    /** Requests that are worked on at a time; more than flow control has seats and waiters. */
    static final int WORKERS = 128;

    static final int WORKERS_OF_A_CONNECTION = 64;

    /** Requests that wait for another server at a time. A tenant's pod can make them wait for ever. */
    static final int PASSERS = 1_024;

    /** Of one namespace, or of one connection for requests without a namespace. */
    static final int PASSERS_OF_A_LINE = 128;

    /** Bytes that a client may send ahead of whoever reads its stream. */
    static final int WINDOW = 256 * 1024;

    static final Duration HANDSHAKE = Duration.ofSeconds(30);

    /** For how many bytes there is room, and for how long without any progress. */
    public record Room(long bytes, Duration patience) {}
}
