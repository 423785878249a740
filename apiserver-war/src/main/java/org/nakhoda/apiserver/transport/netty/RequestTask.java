package org.nakhoda.apiserver.transport.netty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.function.Consumer;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.transport.http.RequestHead;

/** A worker thread's part of an exchange: handles the request, and writes a streamed body. */
final class RequestTask implements Consumer<FairRequestExecutor.Task> {

    private final HttpExchange exchange;
    private final ClientConnection connection;
    private final RequestHead head;

    private final StreamedRequestBody upload;
    private final Object lock = new Object();

    /** Null once it is answered: the answer may stay for long. */
    private byte[] body;

    /** Set between the two runs of a request that waits for a seat. */
    private RoutingResult.Queued queued;

    @GuardedBy("lock")
    private Thread worker;

    @GuardedBy("lock")
    private boolean unwanted;

    RequestTask(HttpExchange exchange, RequestHead head, byte[] body, StreamedRequestBody upload) {
        this.exchange = exchange;
        this.connection = exchange.connection();
        this.head = head;
        this.body = body;
        this.upload = upload;
    }

    @Override
    public void accept(FairRequestExecutor.Task task) {
        synchronized (lock) {
            if (unwanted) {
                return;
            }
            worker = Thread.currentThread();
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
        if (result instanceof RoutingResult.Queued waiting) {
            queued = waiting;
            if (!connection.later(() -> exchange.awaitSeat(waiting.ticket(), this))) {
                waiting.ticket().cancel();
            }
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

    /** Ends the wait for another server, as the client has left. Any thread may call. */
    void interrupt() {
        synchronized (lock) {
            unwanted = true;
            if (worker != null) {
                worker.interrupt();
            }
        }
    }
}
