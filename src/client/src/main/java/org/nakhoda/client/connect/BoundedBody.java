package org.nakhoda.client.connect;

import java.io.IOException;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A response body that is abandoned when it exceeds a limit, so that another server cannot fill the master's heap. */
public final class BoundedBody<T> implements BodySubscriber<T> {
    private final BodySubscriber<T> body;
    private final long longest;
    private long length;
    private Flow.Subscription subscription;

    /** @param longest in bytes */
    public BoundedBody(BodySubscriber<T> body, long longest) {
        this.body = body;
        this.longest = longest;
    }

    /** @param longest in bytes */
    public static BodyHandler<byte[]> bytes(long longest) {
        return head -> new BoundedBody<>(BodySubscribers.ofByteArray(), longest);
    }

    @Override
    public CompletionStage<T> getBody() {
        return body.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
        subscription = begun;
        body.onSubscribe(begun);
    }

    @Override
    public void onNext(List<ByteBuffer> pieces) {
        for (ByteBuffer piece : pieces) {
            length += piece.remaining();
        }
        if (length <= longest) {
            body.onNext(pieces);
        } else {
            subscription.cancel();
            body.onError(new IOException("the response is longer than " + longest + " bytes"));
        }
    }

    @Override
    public void onError(Throwable fault) {
        body.onError(fault);
    }

    @Override
    public void onComplete() {
        body.onComplete();
    }
}
