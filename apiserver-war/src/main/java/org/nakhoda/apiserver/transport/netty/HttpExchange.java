package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.transport.http.BufferedRequestBody;
import org.nakhoda.apiserver.transport.http.HttpResponsePreparer;
import org.nakhoda.apiserver.transport.http.RequestHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP request and its response.
 *
 * <pre>
 *   ARRIVING --whole, or passed on--> ASKED --answer--> ANSWERING --all sent--> OVER
 *       \--------------- refused, or answered at once ----^                      ^
 *   from anywhere: the client is gone, or is sent away --------------------------+
 * </pre>
 */
final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

    /** About what a request keeps beside its bytes. */
    private static final int WEIGHT = 4 * 1024;

    private enum State {
        ARRIVING,
        ASKED,
        ANSWERING,
        OVER
    }

    private final ClientConnection connection;
    private final ResponseChannel wire;
    private final EventLoopContext hall;
    private final RequestHead head;

    private final SlowClientMemoryBudget.Place arriving;
    private final SlowClientMemoryBudget.Place unread;
    private final List<Runnable> atTheEnd = new ArrayList<>(0);

    private State state = State.ARRIVING;
    private boolean counted;
    private boolean bodiless;
    private BufferedRequestBody body = new BufferedRequestBody();
    private BlockingRequestBody inflow;
    private RequestTask work;
    private long unsent;
    private int weight;

    HttpExchange(ClientConnection connection, ResponseChannel wire, RequestHead head) {
        this.connection = connection;
        this.wire = wire;
        this.hall = connection.hall();
        this.head = head;
        int size = head.size();
        this.weight = WEIGHT + size;
        this.arriving = hall.arriving().place(this::crowdedOut);
        this.unread = hall.unread().place(this::abort);
        connection.requestBegan(size);
    }

    /** @param length of the body that follows by {@link #content}: 0 for none, -1 if the client has not said */
    void begin(long length) {
        bodiless = length == 0;
        counted = hall.requests().tryAcquire();
        if (!counted) {
            refuse(TransportErrors.busy("too many requests are open"));
        } else if (head.headers().size() > TransportLimits.HEADERS) {
            refuse(TransportErrors.headTooLarge());
        } else if (length == 0) {
            askWithoutBody();
        } else {
            awaitBody(length);
        }
    }

    private void askWithoutBody() {
        Optional<ApiResponse> atOnce = hall.api().answerAtOnce(head);
        if (atOnce.isPresent()) {
            answer(atOnce.get());
        } else {
            ask(body.bytes(), null);
        }
    }

    private void awaitBody(long length) {
        boolean passedOn = hall.api().isPassedOn(head);
        if ("100-continue".equalsIgnoreCase(head.header("expect"))) {
            if (length > BufferedRequestBody.LIMIT && !passedOn) {
                refuse(ApiResponse.of(BufferedRequestBody.tooLarge()));
                return;
            }
            wire.proceed();
            connection.flushSoon();
        }
        if (passedOn) {
            ask(body.bytes(), new StreamedRequestBody(inflow(), length));
        } else {
            arriving.hold(weight);
        }
    }

    /** @param piece stays the caller's */
    void content(ByteBuf piece, boolean last) {
        if (inflow != null) {
            inflow.add(piece, last);
            if (state == State.ASKED) {
                arriving.advance(weight);
            }
        } else if (state == State.ARRIVING) {
            boolean goesOn = body.add(piece.nioBuffer());
            if (goesOn && !last) {
                arriving.hold(weight + body.memory());
            } else if (body.isTooLarge()) {
                refuse(ApiResponse.of(BufferedRequestBody.tooLarge()));
            } else {
                ask(body.bytes(), null);
            }
        }
    }

    /** What the client sends from now on. */
    BlockingRequestBody inflow() {
        inflow = new BlockingRequestBody(connection, wire);
        weight += BlockingRequestBody.WEIGHT;
        atTheEnd(inflow::breakOff);
        return inflow;
    }

    private void ask(byte[] bytes, StreamedRequestBody upload) {
        state = State.ASKED;
        body = null;
        work = new RequestTask(this, head, bytes, upload);
        work.submit();
        arriving.advance(weight + bytes.length);
    }

    /** A request that is worked on goes on, unless its worker waits for the client. */
    private void crowdedOut() {
        if (state == State.ARRIVING || work.withdraw()) {
            refuse(TransportErrors.busy("the request timed out while being received or queued"));
        } else if (inflow != null && !inflow.isWhole()) {
            abort();
        }
    }

    void refuse(ApiResponse refusal) {
        answer(HttpResponsePreparer.of(head, refusal));
    }

    /** Takes the answer over, also if nobody waits for it any more. A streamed body follows by {@link #send}. */
    void answer(ApiResponse answer) {
        Body content = answer.body();
        if (state == State.OVER || state == State.ANSWERING) {
            hall.threads().execute(content::drop);
            return;
        }
        if (content instanceof Body.Tunnel && !hall.tunnels().tryAcquire()) {
            hall.threads().execute(content::drop);
            refuse(TransportErrors.busy("too many streams to pods are open"));
            return;
        }
        state = State.ANSWERING;
        body = null;
        if (work != null) {
            // a client that does not read its rejection must not keep a seat
            work.withdraw();
        }
        arriving.leave();
        try {
            if (content instanceof Body.Tunnel tunnel) {
                new UpgradeTunnel(this, tunnel)
                        .start(UpgradeHeaders.WEBSOCKET.equalsIgnoreCase(
                                answer.headers().get("Upgrade")));
            } else if (content instanceof Body.Frames || content instanceof Body.Messages) {
                StreamingResponseWriter.start(this, content);
            }
            wire.head(answer, HttpResponsePreparer.length(answer));
            if (content instanceof Body.Whole whole) {
                send(Unpooled.wrappedBuffer(whole.bytes()), true);
            }
            connection.flushSoon();
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    ChannelFuture send(ByteBuf piece, boolean last) {
        return send(piece, piece.readableBytes(), last);
    }

    /** See {@link ResponseChannel#data}. */
    ChannelFuture send(Object piece, int size, boolean last) {
        if (state != State.ANSWERING) {
            ReferenceCountUtil.release(piece);
            return connection.channel().newFailedFuture(new ClosedChannelException());
        }
        unsent += size;
        ChannelFuture sent = wire.data(piece, last);
        if (state == State.ANSWERING) {
            unread.hold(weight + unsent);
        }
        connection.flushSoon();
        return sent.addListener(done -> sent(done.isSuccess(), size, last));
    }

    private void sent(boolean well, int size, boolean last) {
        unsent -= size;
        if (!well || state == State.OVER) {
            abort();
        } else if (last) {
            end();
            wire.finish();
        } else if (unsent == 0) {
            unread.leave();
        } else {
            unread.advance(weight + unsent);
        }
    }

    void failed(Throwable fault) {
        if (fault instanceof IOException || fault instanceof UncheckedIOException) {
            LOG.debug(
                    "Failed to send the response to {} {}: {}",
                    head.method(),
                    head.uri().pathForLog(),
                    fault.toString());
        } else {
            LOG.error(
                    "Failed to send the response to {} {}",
                    head.method(),
                    head.uri().pathForLog(),
                    fault);
        }
        abort();
    }

    void abort() {
        if (state != State.OVER) {
            end();
            wire.abort();
        }
    }

    /** Nothing more comes or goes. Idempotent. */
    void end() {
        if (state == State.OVER) {
            return;
        }
        state = State.OVER;
        body = null;
        arriving.leave();
        unread.leave();
        if (work != null) {
            work.abandon();
        }
        if (counted) {
            hall.requests().release();
        }
        connection.requestEnded();
        atTheEnd.forEach(Runnable::run);
    }

    /** Runs a task that does not wait when the exchange is over; at once, if it is. */
    void atTheEnd(Runnable release) {
        if (state == State.OVER) {
            release.run();
        } else {
            atTheEnd.add(release);
        }
    }

    boolean hasNoBody() {
        return bodiless;
    }

    ClientConnection connection() {
        return connection;
    }
}
