package org.nakhoda.apiserver.transport.netty;

import io.netty.channel.ChannelFuture;
import org.nakhoda.apiserver.request.ApiResponse;

/** The channel that carries one response to its client: an HTTP/1.1 connection or an HTTP/2 stream. Nothing here flushes. */
interface ResponseChannel {
    /** Tells a client that has asked for it to send its body. */
    void proceed();

    /** @param length of the body; -1 if it is not known, or stands in the answer's headers */
    void head(ApiResponse answer, long length);

    /**
     * @param piece bytes, or a WebSocket's frame; released in every case
     * @return done when the kernel has it
     */
    ChannelFuture data(Object piece, boolean last);

    /** Whether the client may send more. */
    void reading(boolean wanted);

    /** All of the answer is sent. */
    void finish();

    /** Breaks off so that the client cannot take what it has for the whole. */
    void abort();
}
