package org.nakhoda.dist.runtime;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether a CRI runtime answers at a socket that somebody else keeps. It is asked for its version, the one call that every
 * runtime has, in so much of HTTP/2 (RFC 9113) as that takes: the launcher has no gRPC. An answer that has a body is the
 * version; one that ends with its headers is a refusal, as of a containerd whose CRI is switched off.
 */
public final class CriSocketCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int FRAME_HEADER = 9;
    private static final int LONGEST_FRAME = 1 << 14;
    private static final byte DATA = 0;
    private static final byte HEADERS = 1;
    private static final byte RESET = 3;
    private static final byte SETTINGS = 4;
    private static final byte GO_AWAY = 7;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private CriSocketCheck() {}

    /** What is wrong, if anything. */
    public static Optional<String> fault(Path socket) {
        return fault(socket, TIMEOUT);
    }

    static Optional<String> fault(Path socket, Duration patience) {
        if (!Files.exists(socket)) {
            return Optional.of("the socket " + socket
                    + " does not exist; start the container runtime, or correct --cri-socket (without it"
                    + " Nakhoda runs its embedded containerd)");
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            channel.write(ByteBuffer.wrap(question()));
            channel.configureBlocking(false);
            if (new Reader(channel, patience).hasVersion()) {
                return Optional.empty();
            }
            return Optional.of("the server at " + socket
                    + " does not implement CRI v1; enable its CRI plugin (containerd: disabled_plugins in"
                    + " /etc/containerd/config.toml), or correct --cri-socket");
        } catch (IOException e) {
            return Optional.of("no container runtime responds at " + socket + " (" + e.getMessage()
                    + "); start it, or correct --cri-socket");
        }
    }

    private static byte[] question() throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        header(headers, ":method", "POST");
        header(headers, ":scheme", "http");
        header(headers, ":path", "/runtime.v1.RuntimeService/Version");
        header(headers, ":authority", "localhost");
        header(headers, "content-type", "application/grpc");
        header(headers, "te", "trailers");
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(all, SETTINGS, 0, 0, new byte[0]);
        frame(all, HEADERS, END_HEADERS, 1, headers.toByteArray());
        // an empty message: not compressed, no bytes
        frame(all, DATA, END_STREAM, 1, new byte[5]);
        return all.toByteArray();
    }

    /** A literal field that is not to be remembered (RFC 7541, section 6.2.2). */
    private static void header(ByteArrayOutputStream out, String name, String value) throws IOException {
        out.write(0);
        for (String text : new String[] {name, value}) {
            out.write(text.length());
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static void frame(ByteArrayOutputStream out, byte type, int flags, int stream, byte[] content)
            throws IOException {
        out.write(ByteBuffer.allocate(FRAME_HEADER)
                .put((byte) 0)
                .putShort((short) content.length)
                .put(type)
                .put((byte) flags)
                .putInt(stream)
                .array());
        out.write(content);
    }

    /** Reads frames until one decides. */
    private record Reader(SocketChannel channel, Duration patience) {
        boolean hasVersion() throws IOException {
            long end = System.nanoTime() + patience.toNanos();
            try (Selector selector = Selector.open()) {
                channel.register(selector, SelectionKey.OP_READ);
                while (true) {
                    ByteBuffer header = read(selector, FRAME_HEADER, end);
                    int length = (header.get() & 0xff) << 16 | header.getShort() & 0xffff;
                    byte type = header.get();
                    int flags = header.get();
                    if (length > LONGEST_FRAME) {
                        // something else than HTTP/2, such as Docker's own socket
                        return false;
                    }
                    read(selector, length, end);
                    if (type == DATA) {
                        return true;
                    }
                    if (type == RESET || type == GO_AWAY || type == HEADERS && (flags & END_STREAM) != 0) {
                        return false;
                    }
                }
            }
        }

        private ByteBuffer read(Selector selector, int length, long end) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
                if (left <= 0) {
                    throw new IOException("no response within " + patience.toSeconds() + " s");
                }
                selector.select(left);
                selector.selectedKeys().clear();
                if (channel.read(bytes) < 0) {
                    throw new IOException("connection closed");
                }
            }
            return bytes.flip();
        }
    }
}
