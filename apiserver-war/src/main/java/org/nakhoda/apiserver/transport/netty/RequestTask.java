package org.nakhoda.apiserver.transport.netty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.transport.http.RequestHead;

/**
 * A worker thread's part of an exchange: handles the request, and writes a streamed body.
 *
 * <p>A request that finds no seat runs a second time when flow control has decided. That does not involve the event loop: under
 * overload a turn of the loop is long, and seats that waited for it would be idle just when they are needed.
 */
final class RequestTask implements Consumer<FairRequestExecutor.Task> {

    private final HttpExchange exchange;
    private final ClientConnection connection;
    private final RequestHead head;

    private final StreamedRequestBody upload;
    private final boolean waitsForOthers;
    private final Object lock = new Object();

    /** Null once it is answered: the answer may stay for long. */
    private byte[] body;

    /** Set between the two runs of a request that waits for a seat. */
    private RoutingResult.Queued queued;

    @GuardedBy("lock")
    private Thread worker;

    @GuardedBy("lock")
    private boolean unwanted;

    /** Whether it waits for a worker or for a seat, and so has had no effect. */
    @GuardedBy("lock")
    private boolean waiting = true;

    @GuardedBy("lock")
    private FairRequestExecutor.Task submitted;

    @GuardedBy("lock")
    private FlowControl.Ticket ticket;

    RequestTask(HttpExchange exchange, RequestHead head, byte[] body, StreamedRequestBody upload) {
        this.exchange = exchange;
        this.connection = exchange.connection();
        this.head = head;
        this.body = body;
        this.upload = upload;
        this.waitsForOthers = connection.hall().api().waitsForOthers(head);
    }

    /** Hands this to the workers. Any thread may call. */
    void submit() {
        EventLoopContext context = connection.hall();
        Optional<String> share = waitsForOthers ? context.api().shareOf(head) : Optional.empty();
        synchronized (lock) {
            if (!unwanted) {
                submitted = share.isPresent()
                        ? context.passers().addShared(share.get(), this)
                        : connection.line(waitsForOthers).add(this);
            }
        }
    }

    @Override
    public void accept(FairRequestExecutor.Task task) {
        synchronized (lock) {
            if (unwanted) {
                return;
            }
            worker = Thread.currentThread();
            waiting = false;
            submitted = null;
        }
        try {
            answer(task);
        } catch (IOException | RuntimeException | Error e) {
            connection.later(() -> exchange.failed(e));
        } finally {
            synchronized (lock) {
                // the second run may have begun on another thread
                worker = Thread.currentThread().equals(worker) ? null : worker;
                // the next task of this thread is somebody else's
                Thread.interrupted();
            }
        }
    }

    private void answer(FairRequestExecutor.Task task) throws IOException {
        RoutingResult result = queued == null
                ? connection.hall().api().answerOrQueue(head, body, upload)
                : new RoutingResult.Handled(queued.resume().get());
        body = null;
        queued = null;
        if (result instanceof RoutingResult.Queued later) {
            queued = later;
            awaitSeat(later.ticket());
            return;
        }
        ApiResponse answer = ((RoutingResult.Handled) result).response();
        if (!connection.later(() -> exchange.answer(answer))) {
            answer.body().drop();
        }
        if (answer.body() instanceof Body.Streamed streamed) {
            BlockingResponseBody out = new BlockingResponseBody(exchange, task::stepAside);
            streamed.writer().write(out);
            out.finish();
        }
    }

    private void awaitSeat(FlowControl.Ticket place) {
        boolean wanted;
        synchronized (lock) {
            ticket = place;
            waiting = true;
            wanted = !unwanted;
        }
        if (!wanted) {
            place.cancel();
            return;
        }
        try {
            Future<?> timeout = connection
                    .channel()
                    .eventLoop()
                    .schedule(place::expire, place.timeout().toNanos(), TimeUnit.NANOSECONDS);
            place.settled().thenRun(() -> {
                timeout.cancel(false);
                submit();
            });
        } catch (RejectedExecutionException stopped) {
            place.cancel();
        }
    }

    /** Takes the request back unless a worker has it. Returns whether it did. */
    boolean withdraw() {
        synchronized (lock) {
            if (!waiting) {
                return false;
            }
            unwanted = true;
        }
        abandon();
        return true;
    }

    /** The exchange is over: leaves all queues, and ends a wait for another server. Idempotent. */
    void abandon() {
        FlowControl.Ticket place;
        synchronized (lock) {
            unwanted = true;
            place = ticket;
            if (submitted != null) {
                submitted.cancel();
            }
            if (waitsForOthers && worker != null) {
                worker.interrupt();
            }
        }
        if (place != null) {
            place.cancel();
        }
    }
}
