package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import org.junit.jupiter.api.Test;

class SpdyInputWindowTest {
    private final EmbeddedChannel runtime = new EmbeddedChannel(new SpdyInputWindow());

    private long sentFrames() {
        return runtime.outboundMessages().stream()
                .filter(SpdyDataFrame.class::isInstance)
                .count();
    }

    @Test
    void furtherFramesWaitUntilEveryWorkerHasAnswered() {
        ChannelFuture last = null;
        for (int i = 0; i < 100; i++) {
            last = runtime.writeAndFlush(new DefaultSpdyDataFrame(1));
        }
        assertThat(sentFrames()).isEqualTo(32);

        for (int i = 0; i < 4; i++) {
            runtime.writeInbound(new DefaultSpdyPingFrame(3), new DefaultSpdyPingFrame(5));
        }
        assertThat(sentFrames()).isEqualTo(32);
        runtime.writeInbound(new DefaultSpdyPingFrame(3));
        assertThat(sentFrames()).isEqualTo(48);

        runtime.close();
        assertThat(last.cause()).isNotNull();
    }
}
