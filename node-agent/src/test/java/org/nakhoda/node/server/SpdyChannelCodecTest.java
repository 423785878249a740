package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.server.SpdyChannelCodec.StreamType;

class SpdyChannelCodecTest {
    private final AtomicInteger ready = new AtomicInteger();
    private final EmbeddedChannel runtime = new EmbeddedChannel(
            new SpdyChannelCodec(List.of(StreamType.STDIN, StreamType.ERROR), ready::incrementAndGet));

    @BeforeEach
    void acceptStreams() {
        runtime.releaseOutbound();
        runtime.writeInbound(new DefaultSpdySynReplyFrame(1));
        assertThat(ready).hasValue(0);
        runtime.writeInbound(new DefaultSpdySynReplyFrame(3));
        assertThat(ready).hasValue(1);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
    }

    @Test
    void aClientWritesAndClosesItsInputAndNothingElse() {
        runtime.writeOutbound(bytes("\0in"), bytes("\3forged"), bytes("\4size"), bytes("\377"), bytes("\377\0"));

        assertThat(runtime.outboundMessages())
                .map(frame -> (SpdyDataFrame) frame)
                .map(frame -> frame.streamId() + " " + frame.content().toString(StandardCharsets.ISO_8859_1) + " "
                        + frame.isLast())
                .containsExactly("1 in false", "1  true");
    }

    @Test
    void theRuntimesStatusIsTheOnlyOne() {
        runtime.writeInbound(new DefaultSpdyDataFrame(3, bytes("{}")));
        runtime.close();

        assertThat(runtime.inboundMessages()).containsExactly(bytes("\3{}"));
    }

    @Test
    void aStreamThatEndsWithoutAStatusFails() {
        runtime.close();

        assertThat(runtime.<ByteBuf>readInbound().toString(StandardCharsets.UTF_8))
                .startsWith("\3{")
                .contains("\"Failure\"", "without an exit status");
    }
}
