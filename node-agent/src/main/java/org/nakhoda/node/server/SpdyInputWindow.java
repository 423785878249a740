package org.nakhoda.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends the runtime no more frames than it can queue. It closes its socket right after the exit status, and if input is unread then, the kernel
 * resets the connection and drops the output and the status that it has not sent yet.
 *
 * <p>Runtimes use moby/spdystream, which has no flow control. It queues 50 frames for each of five workers, and hands pings to them in turn.
 * So the answers to five pings show that the worker for standard input has finished the frames before them.
 */
final class SpdyInputWindow extends ChannelDuplexHandler {
    private static final int FRAMES_PER_BATCH = 16;
    private static final int MAX_BATCHES = 2;
    private static final int PINGS_PER_BATCH = 5;

    private PendingWriteQueue waiting;
    private int framesInBatch;
    private boolean ended;

    /** By the ID of a batch's pings. Workers answer in any order. */
    private final Map<Integer, Integer> unanswered = new HashMap<>();

    /** Odd, as a client's must be, and above that of the keep-alive ping. */
    private int nextPingId = 3;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        waiting = new PendingWriteQueue(context);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        waiting.add(message, promise);
        send(context);
    }

    private void send(ChannelHandlerContext context) {
        while (!waiting.isEmpty()
                && ((unanswered.size() < MAX_BATCHES && !ended)
                        || !context.channel().isActive())) {
            if (waiting.current() instanceof ByteBuf empty) {
                // not a frame: its writer wants to know when all before it is written
                context.pipeline().context(SpdyFrameCodec.class).write(empty.retain(), waiting.remove());
                continue;
            }
            boolean full = ++framesInBatch == FRAMES_PER_BATCH;
            waiting.removeAndWrite();
            if (full) {
                endBatch(context);
            }
        }
    }

    private void endBatch(ChannelHandlerContext context) {
        int id = nextPingId;
        nextPingId = id == Integer.MAX_VALUE ? 3 : id + 2;
        framesInBatch = 0;
        unanswered.put(id, PINGS_PER_BATCH);
        for (int i = 0; i < PINGS_PER_BATCH; i++) {
            context.write(new DefaultSpdyPingFrame(id));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (frame instanceof SpdyRstStreamFrame) {
            // the command has ended, and the runtime is about to close its socket
            ended = true;
        }
        if (frame instanceof SpdyPingFrame ping) {
            unanswered.computeIfPresent(ping.id(), (id, count) -> count == 1 ? null : count - 1);
            send(context);
            context.flush();
        } else {
            context.fireChannelRead(frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.removeAndFailAll(new ClosedChannelException());
        context.fireChannelInactive();
    }
}
