package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebSocketKeepAliveTest {
    private static final byte[] PING = {(byte) 0x89, 0};

    @ParameterizedTest
    @CsvSource({"8200, 0, 1", "827d, 125, 1", "827e0100, 256, 3", "827f0000000000010001, 65537, 7"})
    void a_ping_comes_between_frames_and_never_within_one(String head, int length, int piece) throws IOException {
        byte[] start = HexFormat.of().parseHex(head);
        byte[] frame = Arrays.copyOf(start, start.length + length);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        ByteArrayOutputStream wanted = new ByteArrayOutputStream();
        WebSocketKeepAlive pings = new WebSocketKeepAlive(sent);

        for (int round = 0; round < 2; round++) {
            for (int at = 0; at < frame.length; at += piece) {
                pings.write(frame, at, Math.min(piece, frame.length - at));
                pings.ping();
            }
            wanted.write(frame);
            wanted.write(PING);
        }

        assertThat(sent.toByteArray()).isEqualTo(wanted.toByteArray());
    }
}
