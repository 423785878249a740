package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebSocketPayloadDecoderTest {
    private final EmbeddedChannel server = new EmbeddedChannel(new WebSocketPayloadDecoder(true));

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
    }

    private static ByteBuf encoded(WebSocketFrame... frames) {
        EmbeddedChannel client = new EmbeddedChannel(new WebSocket13FrameEncoder(true));
        client.writeOutbound((Object[]) frames);
        return Unpooled.wrappedBuffer(client.outboundMessages().toArray(ByteBuf[]::new));
    }

    /** What has arrived, by channel. */
    private Map<Integer, String> received() {
        Map<Integer, StringBuilder> channels = new HashMap<>();
        for (ByteBuf part = server.readInbound(); part != null; part = server.readInbound()) {
            channels.computeIfAbsent((int) part.readUnsignedByte(), channel -> new StringBuilder())
                    .append(part.toString(StandardCharsets.ISO_8859_1));
            part.release();
        }
        return channels.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue()
                .toString()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void everyPartOfAMessageKeepsItsChannelHoweverItIsSplit(int packet) {
        String medium = "m".repeat(300);
        String large = "l".repeat(70_000);
        ByteBuf wire = encoded(
                new BinaryWebSocketFrame(false, 0, bytes("\0" + medium)),
                new PingWebSocketFrame(bytes("hi")),
                new ContinuationWebSocketFrame(true, 0, bytes(large)),
                new BinaryWebSocketFrame(bytes("\4size")));

        while (wire.isReadable()) {
            server.writeInbound(wire.readBytes(Math.min(packet, wire.readableBytes())));
        }

        assertThat(received()).isEqualTo(Map.of(0, medium + large, 4, "size"));
        assertThat(server.<PongWebSocketFrame>readOutbound().content()).isEqualTo(bytes("hi"));
    }

    @Test
    void aFrameIsPassedOnBeforeItHasArrivedCompletely() {
        server.writeInbound(encoded(new BinaryWebSocketFrame(bytes("\0" + "x".repeat(1 << 20))))
                .readBytes(14 + 4));

        assertThat(received()).isEqualTo(Map.of(0, "xxx"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"820100", "c28100000000", "838000000000", "89fe", "82ffffffffffffffffff00000000"})
    void anInvalidFrameIsAnError(String hex) {
        assertThatThrownBy(() -> server.writeInbound(
                        Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex))))
                .isInstanceOf(CorruptedFrameException.class);
    }
}
