package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.transport.http.RequestHead;

/** One stream of HTTP/2. */
final class Http2ResponseChannel implements ResponseChannel {
    private final ClientConnection connection;
    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final Http2Stream stream;
    private final HttpExchange exchange;
    private boolean reading = true;

    /** Bytes that have come and are not yet given back to the client's window. */
    private int owed;

    Http2ResponseChannel(
            ClientConnection connection,
            Http2ConnectionHandler handler,
            ChannelHandlerContext context,
            Http2Stream stream,
            RequestHead head) {
        this.connection = connection;
        this.handler = handler;
        this.context = context;
        this.stream = stream;
        this.exchange = new HttpExchange(connection, this, head);
    }

    HttpExchange exchange() {
        return exchange;
    }

    /** @return how many bytes the client may send in their place */
    int content(ByteBuf data, int padding, boolean last) {
        int size = data.readableBytes() + padding;
        exchange.content(data, last);
        if (reading) {
            return size;
        }
        owed += size;
        return 0;
    }

    @Override
    public void proceed() {
        write(new DefaultHttp2Headers(false).status(HttpResponseStatus.CONTINUE.codeAsText()));
    }

    @Override
    public void head(ApiResponse answer, long length) {
        Http2Headers headers = new DefaultHttp2Headers(false)
                .status(HttpResponseStatus.valueOf(answer.status()).codeAsText());
        // as bytes they are compared with those sent before eight at a time
        answer.eachHeader((name, value) -> headers.add(ascii(name).toLowerCase(), ascii(value)));
        if (length >= 0) {
            headers.setLong(HttpHeaderNames.CONTENT_LENGTH, length);
        }
        write(headers);
    }

    private static AsciiString ascii(String text) {
        return new AsciiString(text.getBytes(StandardCharsets.ISO_8859_1), false);
    }

    private void write(Http2Headers headers) {
        handler.encoder().writeHeaders(context, stream.id(), headers, 0, false, context.newPromise());
    }

    @Override
    public ChannelFuture data(Object piece, boolean last) {
        return handler.encoder().writeData(context, stream.id(), (ByteBuf) piece, 0, last, context.newPromise());
    }

    @Override
    public void reading(boolean wanted) {
        reading = wanted;
        if (wanted && owed > 0) {
            try {
                handler.decoder().flowController().consumeBytes(stream, owed);
                owed = 0;
                connection.flushSoon();
            } catch (Http2Exception e) {
                handler.onError(context, false, e);
            }
        }
    }

    /** A client that is still sending is told that it need not (RFC 9113, section 8.1). */
    @Override
    public void finish() {
        if (stream.state().remoteSideOpen()) {
            reset(Http2Error.NO_ERROR);
        }
    }

    @Override
    public void abort() {
        reset(Http2Error.INTERNAL_ERROR);
    }

    /** Later, for this may be the midst of a flush. The stream is closed also if the client never reads of it. */
    private void reset(Http2Error why) {
        connection.later(() -> {
            if (stream.state() != Http2Stream.State.CLOSED) {
                handler.resetStream(context, stream.id(), why.code(), context.newPromise());
                stream.close();
                connection.flushSoon();
            }
        });
    }
}
