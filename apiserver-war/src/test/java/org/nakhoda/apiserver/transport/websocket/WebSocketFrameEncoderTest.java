package org.nakhoda.apiserver.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/** The frames are those of RFC 6455, section 5.7. */
@Timeout(60)
class WebSocketFrameEncoderTest {
    private static final String FAREWELL = "880203e8";

    private final Source source = new Source();
    private final Body.Tunnel socket = WebSocketFrameEncoder.of(new Body.Messages(true, source));

    private static final class Source implements FrameSource {
        final Queue<byte[]> messages = new ConcurrentLinkedQueue<>();
        final CompletableFuture<Runnable> signal = new CompletableFuture<>();
        volatile boolean ended;
        volatile boolean closed;

        @Override
        public byte[] poll() {
            return messages.poll();
        }

        @Override
        public boolean ended() {
            return ended;
        }

        @Override
        public void onReady(Runnable ready) {
            signal.complete(ready);
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private String read(int count) throws IOException {
        return HexFormat.of().formatHex(socket.in().readNBytes(count));
    }

    @ParameterizedTest
    @CsvSource({"125, 817d", "126, 817e007e", "65535, 817effff", "65536, 817f0000000000010000"})
    void a_message_that_comes_later_is_one_frame_and_the_end_a_farewell(int length, String head) throws IOException {
        var unused = source.signal.thenAcceptAsync(ready -> {
            source.messages.add(new byte[length]);
            source.ended = true;
            ready.run();
        });

        assertThat(read(Integer.MAX_VALUE)).isEqualTo(head + "00".repeat(length) + FAREWELL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"888000000000", "8100", "81fe"})
    void a_ping_is_answered_and_a_farewell_or_a_bad_frame_ends_it(String last) throws IOException {
        socket.out().write(HexFormat.of().parseHex("8a8000000000" + "898537fa213d7f9f4d5158"));
        assertThat(read(7)).isEqualTo("8a0548656c6c6f");

        socket.out().write(HexFormat.of().parseHex(last));

        assertThat(read(Integer.MAX_VALUE)).isEqualTo(FAREWELL);
        socket.end().run();
        assertThat(source.closed).isTrue();
    }
}
