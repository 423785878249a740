package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.transport.http.HttpResponsePreparer;
import org.nakhoda.apiserver.transport.http.RequestHead;

/**
 * A connection of HTTP/1.1: one request after the other, or, after an upgrade, the bytes of one. It goes on reading while a request
 * is answered, and so learns at once of a client that leaves.
 */
final class Http1ClientConnection extends ChannelInboundHandlerAdapter implements ResponseChannel {
    /** For a client that is still sending to read what was sent last. */
    private static final Duration LINGER = Duration.ofSeconds(30);

    /** Bytes that a client may send ahead of its answers. To stop reading instead would hide that it leaves. */
    private static final int AHEAD = 4 << 20;

    /** About what a header or a piece of a body takes beside its bytes. */
    private static final int ENTRY = 128;

    private final ClientConnection connection;
    private final Deque<Object> ahead = new ArrayDeque<>(0);

    private ChannelHandlerContext context;
    private HttpExchange exchange;
    private int bytesAhead;
    private boolean arrived;
    private boolean keepAlive;
    private boolean chunks;
    private boolean headOnly;
    private boolean upgraded;
    private boolean closing;

    private Http1ClientConnection(ClientConnection connection) {
        this.connection = connection;
    }

    static void speak(ClientConnection connection) {
        HttpDecoderConfig limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(TransportLimits.HEAD)
                .setMaxHeaderSize(TransportLimits.HEAD)
                .setMaxChunkSize(64 * 1024);
        connection
                .channel()
                .pipeline()
                .addLast(new CountingDecoder(limits), new HttpResponseEncoder(), new Http1ClientConnection(connection));
    }

    /** A header of three bytes takes a hundred in memory. */
    private static final class CountingDecoder extends HttpRequestDecoder {
        private int headers;

        CountingDecoder(HttpDecoderConfig limits) {
            super(limits);
        }

        @Override
        protected HttpMessage createMessage(String[] line) throws Exception {
            headers = 0;
            return super.createMessage(line);
        }

        @Override
        protected AsciiString splitHeaderName(byte[] line, int start, int length) {
            if (++headers > TransportLimits.HEADERS) {
                throw new TooLongHttpHeaderException();
            }
            return super.splitHeaderName(line, start, length);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        if (ahead.isEmpty() && isListening()) {
            connection.decoded();
            take(message);
            return;
        }
        ahead.add(message);
        bytesAhead += size(message);
        if (bytesAhead > AHEAD) {
            // a client sends again what has no answer when the connection ends (RFC 9112, section 9.3.2)
            dropAhead();
            keepAlive = false;
            closing = true;
        }
        connection.decodedBut(bytesAhead);
    }

    private static int size(Object message) {
        if (message instanceof HttpRequest request) {
            int size = ENTRY + request.method().name().length() + request.uri().length();
            for (Map.Entry<String, String> header : request.headers()) {
                size += ENTRY + header.getKey().length() + header.getValue().length();
            }
            return size;
        }
        return ENTRY + ((HttpContent) message).content().readableBytes();
    }

    private boolean isListening() {
        return exchange == null || !arrived || upgraded || closing;
    }

    private void take(Object message) {
        try {
            if (closing || !context.channel().isActive()) {
                return;
            }
            if (message instanceof ByteBuf bytes) {
                exchange.content(bytes, false);
            } else if (message instanceof HttpRequest request) {
                begin(request);
            } else if (message instanceof HttpContent content) {
                content(content);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(HttpRequest request) {
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(request.headers().size());
        request.headers()
                .forEach(header -> headers.add(Map.entry(header.getKey().toLowerCase(Locale.ROOT), header.getValue())));
        RequestHead head = connection.head(request.method().name(), request.uri(), headers);
        exchange = new HttpExchange(connection, this, head);
        arrived = false;
        chunks = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        keepAlive = chunks && HttpUtil.isKeepAlive(request);
        headOnly = head.method().equals("HEAD");
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (request.decoderResult().isFailure()) {
            refuse(TransportErrors.undecodable(request.decoderResult().cause()));
        } else if (codings.isEmpty()) {
            exchange.begin(HttpUtil.getContentLength(request, 0L));
        } else if (codings.size() == 1 && codings.get(0).equalsIgnoreCase("chunked")) {
            exchange.begin(-1);
        } else {
            refuse(TransportErrors.malformed("the only supported Transfer-Encoding is chunked"));
        }
    }

    private void content(HttpContent content) {
        if (content.decoderResult().isFailure()) {
            // a worker may have the request, and nobody can tell what it makes of half a body
            exchange.abort();
        } else {
            arrived = content instanceof LastHttpContent;
            exchange.content(content.content(), arrived);
        }
    }

    /** Where the next request begins cannot be known. */
    private void refuse(ApiResponse refusal) {
        keepAlive = false;
        closing = true;
        exchange.refuse(refusal);
    }

    @Override
    public void proceed() {
        context.write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    @Override
    public void head(ApiResponse answer, long length) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()));
        HttpHeaders headers = response.headers();
        answer.eachHeader(headers::add);
        if (answer.body() instanceof Body.Upgraded) {
            upgrade(response, answer.body());
            return;
        }
        if (length >= 0) {
            headers.set("Content-Length", length);
        } else if (chunks
                && !headOnly
                && HttpResponsePreparer.mayHaveBody(answer)
                && !headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            headers.set("Transfer-Encoding", HttpHeaderValues.CHUNKED);
        }
        keepAlive &= arrived || exchange.hasNoBody();
        if (!keepAlive) {
            headers.set("Connection", HttpHeaderValues.CLOSE);
        }
        context.write(response);
    }

    private void upgrade(HttpResponse response, Body body) {
        if (!ahead.isEmpty() || !arrived || closing) {
            // what the client sent without waiting for the answer was taken for HTTP
            exchange.abort();
            return;
        }
        context.write(response);
        upgraded = true;
        keepAlive = false;
        context.pipeline().remove(HttpResponseEncoder.class);
        if (body instanceof Body.Messages) {
            WebSocketControlFrameHandler.before(context, exchange);
        }
        context.pipeline().remove(HttpRequestDecoder.class);
    }

    @Override
    public ChannelFuture data(Object piece, boolean last) {
        if (upgraded) {
            return context.write(piece);
        }
        return context.write(
                last ? new DefaultLastHttpContent((ByteBuf) piece) : new DefaultHttpContent((ByteBuf) piece));
    }

    @Override
    public void reading(boolean wanted) {
        context.channel().config().setAutoRead(wanted);
    }

    @Override
    public void finish() {
        if (!keepAlive) {
            linger();
        } else if (ahead.isEmpty()) {
            exchange = null;
        } else {
            // not in the midst of the flush that has ended this one
            connection.later(this::next);
        }
    }

    private void next() {
        if (closing) {
            linger();
            return;
        }
        exchange = null;
        while (!ahead.isEmpty() && isListening()) {
            bytesAhead -= size(ahead.element());
            take(ahead.remove());
        }
        if (ahead.isEmpty()) {
            connection.decoded();
        }
    }

    /** To close with unread input would reset the connection, and the client would lose what it has not read yet. */
    private void linger() {
        closing = true;
        dropAhead();
        SocketChannel channel = connection.channel();
        connection.later(() -> {
            if (channel.isActive()) {
                channel.pipeline().get(SslHandler.class).closeOutbound().addListener(said -> channel.shutdownOutput());
                Future<?> end = channel.eventLoop().schedule(connection::cut, LINGER.toMillis(), TimeUnit.MILLISECONDS);
                channel.closeFuture().addListener(closed -> end.cancel(false));
            }
        });
    }

    private void dropAhead() {
        ahead.forEach(ReferenceCountUtil::release);
        ahead.clear();
        bytesAhead = 0;
        reading(true);
    }

    @Override
    public void abort() {
        closing = true;
        connection.cut();
    }

    @Override
    public void channelInactive(ChannelHandlerContext same) {
        closing = true;
        dropAhead();
        if (exchange != null) {
            exchange.end();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext same, Throwable fault) {
        connection.failed(fault);
    }
}
