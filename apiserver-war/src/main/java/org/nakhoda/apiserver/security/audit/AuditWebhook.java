package org.nakhoda.apiserver.security.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nakhoda.apiserver.configfile.WebhookServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts events as an EventList. After a fault that may pass they are sent again, so that the server may get them twice. */
final class AuditWebhook implements AuditSink {
    private static final Logger LOG = LoggerFactory.getLogger(AuditWebhook.class);
    private static final int ATTEMPTS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String HEAD = "{\"kind\":\"EventList\",\"apiVersion\":\"" + AuditEventFields.API_VERSION
            + "\",\"metadata\":{},\"items\":[";

    private record Failure(String why, boolean mayPass) {}

    private final WebhookServer server;
    private final Duration firstPause;
    private final CountDownLatch stopped = new CountDownLatch(1);

    AuditWebhook(WebhookServer server, Duration firstPause) {
        this.server = server;
        this.firstPause = firstPause;
    }

    @Override
    public void deliver(List<byte[]> events) throws IOException {
        byte[] list = list(events);
        Duration pause = firstPause;
        try {
            Optional<Failure> failure = post(list);
            for (int attempts = 1; failure.isPresent(); attempts++) {
                String why = failure.get().why();
                if (attempts == ATTEMPTS || !failure.get().mayPass()) {
                    throw new IOException(why);
                }
                LOG.warn("Failed to send {} events to the audit webhook, retrying: {}", events.size(), why);
                stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS);
                pause = pause.plus(pause.dividedBy(2));
                failure = post(list);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the master is stopping");
        }
    }

    private Optional<Failure> post(byte[] list) throws InterruptedException {
        try {
            int status = send(server.post(list, TIMEOUT));
            return status / 100 == 2
                    ? Optional.empty()
                    : Optional.of(new Failure("it responded with status " + status, status >= 500 || status == 429));
        } catch (ExecutionException e) {
            return Optional.of(new Failure(String.valueOf(e.getCause()), true));
        } catch (IOException | TimeoutException e) {
            return Optional.of(new Failure(e.toString(), true));
        }
    }

    /** A request's own timeout ends with the answer's head, and a body may never end. */
    private int send(HttpRequest request) throws InterruptedException, ExecutionException, TimeoutException {
        Future<HttpResponse<Void>> answer = server.client().sendAsync(request, HttpResponse.BodyHandlers.discarding());
        try {
            return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).statusCode();
        } catch (InterruptedException | TimeoutException e) {
            answer.cancel(true);
            throw e;
        }
    }

    private static byte[] list(List<byte[]> events) {
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        list.writeBytes(HEAD.getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < events.size(); i++) {
            if (i > 0) {
                list.write(',');
            }
            list.writeBytes(events.get(i));
        }
        list.writeBytes("]}".getBytes(StandardCharsets.UTF_8));
        return list.toByteArray();
    }

    @Override
    public void stop() {
        stopped.countDown();
    }
}
