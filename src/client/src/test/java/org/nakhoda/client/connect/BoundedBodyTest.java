package org.nakhoda.client.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class BoundedBodyTest {
    private final BoundedBody<String> text = new BoundedBody<>(BodySubscribers.ofString(StandardCharsets.UTF_8), 5);
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

    private CompletableFuture<String> read(String... pieces) {
        text.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long n) {}

            @Override
            public void cancel() {
                cancelled.complete(null);
            }
        });
        for (String piece : pieces) {
            text.onNext(List.of(ByteBuffer.wrap(piece.getBytes(StandardCharsets.UTF_8))));
        }
        text.onComplete();
        return text.getBody().toCompletableFuture();
    }

    @Test
    void a_body_that_just_fits_is_whole() {
        assertThat(read("abc", "de")).isCompletedWithValue("abcde");
        assertThat(cancelled).isNotDone();
    }

    @Test
    void one_that_is_longer_is_given_up() {
        assertThat(read("abc", "def", "g")).isCompletedExceptionally();
        assertThat(cancelled).isDone();
    }
}
