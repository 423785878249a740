package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.CodecException;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.transport.http.RequestHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection, whichever HTTP it speaks. Stands between TLS and HTTP, accounts for the memory that the connection keeps
 * outside of its requests, and has what is ready at once go out in one write.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** About what TLS and the handlers keep for a connection. */
    private static final int WEIGHT = 16 * 1024;

    /** After so many bytes of frames the other connections have their turn. */
    private static final int TURN_BYTES = 256 * 1024;

    private final SocketChannel channel;
    private final EventLoopContext hall;
    private final String address;
    private final FairRequestExecutor.Line workers;
    private final FairRequestExecutor.Line passers;
    private final SlowClientMemoryBudget.Place idle;
    private final SlowClientMemoryBudget.Place arriving;
    private final SlowClientMemoryBudget.Place unread;
    private final Queue<StreamingResponseWriter> due = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean pumping = new AtomicBoolean();

    private X509Certificate certificate;
    private int requests;
    private long undecoded;

    /** Decoders keep the buffers that the largest head needed. */
    private int largestHead;

    private boolean flushing;

    ClientConnection(SocketChannel channel, EventLoopContext hall) {
        this.channel = channel;
        this.hall = hall;
        this.address = channel.remoteAddress().getAddress().getHostAddress();
        this.workers = hall.workers().new Line();
        this.passers = hall.passers().new Line();
        this.idle = hall.idle().place(channel::close);
        this.arriving = hall.arriving().place(this::cut);
        this.unread = hall.unread().place(this::cut);
    }

    SocketChannel channel() {
        return channel;
    }

    EventLoopContext hall() {
        return hall;
    }

    FairRequestExecutor.Line line(boolean passedOn) {
        return passedOn ? passers : workers;
    }

    /** @param shown null if the client has shown none */
    void secured(X509Certificate shown) {
        certificate = shown;
    }

    RequestHead head(String method, String uri, List<Map.Entry<String, String>> headers) {
        return new RequestHead(method, RequestUri.ofWire(uri), headers, certificate, address);
    }

    void requestBegan(int headBytes) {
        largestHead = Math.max(largestHead, headBytes);
        requests++;
        idle.leave();
    }

    void requestEnded() {
        if (--requests == 0 && channel.isActive()) {
            idle.hold(WEIGHT + 2L * largestHead);
        }
    }

    /** What has come so far was understood: no part of a head or a frame waits for its rest. */
    void decoded() {
        decodedBut(0);
    }

    /** The same but for so many bytes at the end. */
    void decodedBut(int rest) {
        undecoded = rest;
        arriving.leave();
    }

    /** Runs a task on the connection's thread; any thread may call. False if the server has stopped. */
    boolean later(Runnable task) {
        try {
            channel.eventLoop().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Sends what was written, when all that is ready by now has been. */
    void flushSoon() {
        if (!flushing) {
            flushing = true;
            later(() -> {
                flushing = false;
                channel.flush();
            });
        }
    }

    /** Gives a pump its turn; any thread may call. */
    void wake(StreamingResponseWriter pump) {
        due.add(pump);
        pumpSoon();
    }

    private void pumpSoon() {
        if (due.isEmpty() || pumping.getAndSet(true)) {
            return;
        }
        if (channel.eventLoop().inEventLoop()) {
            // a plain task would run before any socket is looked at, again and again
            channel.eventLoop().schedule(this::pump, 0, TimeUnit.NANOSECONDS);
        } else {
            later(this::pump);
        }
    }

    private void pump() {
        int written = 0;
        for (int turns = due.size(); turns > 0 && written < TURN_BYTES && channel.isWritable(); turns--) {
            written += due.remove().turn();
        }
        pumping.set(false);
        if (channel.isWritable()) {
            pumpSoon();
        }
    }

    /** Ends the connection without a farewell, for which the client might not make room. */
    void cut() {
        ChannelHandlerContext beforeTls = channel.pipeline().firstContext();
        if (beforeTls != null) {
            beforeTls.close();
        }
    }

    void failed(Throwable fault) {
        if (fault instanceof IOException || fault instanceof CodecException) {
            LOG.debug("Connection from {} closed: {}", address, fault.toString());
        } else {
            LOG.error("Connection from {} failed", address, fault);
        }
        cut();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        idle.hold(WEIGHT);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        undecoded += ((ByteBuf) bytes).readableBytes();
        context.fireChannelRead(bytes);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        if (undecoded > 0 && channel.isActive()) {
            arriving.hold(WEIGHT + 2 * undecoded);
        }
        countUnread();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            unread.leave();
            pumpSoon();
        }
        context.fireChannelWritabilityChanged();
    }

    /** Heads and acknowledgements are written whether or not the client reads: it causes them by what it sends. */
    private void countUnread() {
        long behind = channel.bytesBeforeWritable();
        // the largest number stands for a connection that nothing can be written to any more
        if (behind > 0 && behind < Long.MAX_VALUE && channel.isActive()) {
            unread.hold(WEIGHT + behind);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        context.fireChannelInactive();
        idle.leave();
        arriving.leave();
        unread.leave();
    }
}
