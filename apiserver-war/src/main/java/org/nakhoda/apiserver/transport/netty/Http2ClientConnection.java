package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.apiserver.transport.http.RequestHead;

/** A connection of HTTP/2. Netty keeps the protocol's rules; this makes exchanges of its streams. */
final class Http2ClientConnection extends Http2EventAdapter {
    /** Streams that are held back leave the others room. */
    private static final int CONNECTION_WINDOW = 4 * TransportLimits.WINDOW;

    private final ClientConnection connection;
    private final Http2Connection streams = new DefaultHttp2Connection(true);
    private final Http2Connection.PropertyKey wires = streams.newKey();
    private final Http2ConnectionHandler handler;

    private Http2ClientConnection(ClientConnection connection) {
        this.connection = connection;
        streams.local()
                .flowController(new DefaultHttp2LocalFlowController(
                        streams, DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
        // priorities are deprecated (RFC 9113, section 5.3), and a tree of them is work that a client can order
        UniformStreamByteDistributor inTurns = new UniformStreamByteDistributor(streams);
        inTurns.minAllocationChunk(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
        streams.remote().flowController(new DefaultHttp2RemoteFlowController(streams, inTurns));
        streams.addListener(this);
        this.handler = new Http2ConnectionHandlerBuilder()
                .connection(streams)
                .frameListener(this)
                .initialSettings(new Http2Settings()
                        .maxConcurrentStreams(TransportLimits.STREAMS)
                        .maxHeaderListSize(TransportLimits.HEAD)
                        .initialWindowSize(TransportLimits.WINDOW))
                .decoderEnforceMaxRstFramesPerWindow(TransportLimits.RESETS, TransportLimits.RESET_SECONDS)
                .encoderEnforceMaxRstFramesPerWindow(TransportLimits.RESETS, TransportLimits.RESET_SECONDS)
                // each is another, and would push those out of the table that come again
                .headerSensitivityDetector((name, value) -> AsciiString.contentEquals(name, "audit-id"))
                .gracefulShutdownTimeoutMillis(0)
                .build();
    }

    static void speak(ClientConnection connection) throws Http2Exception {
        Http2ClientConnection http = new Http2ClientConnection(connection);
        connection
                .channel()
                .pipeline()
                .addLast(new Http2FrameCompletionTracker(connection), http.handler, new ChannelInboundHandlerAdapter() {
                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
                        connection.failed(fault);
                    }
                });
        // also for a client that never acknowledges the settings
        http.streams.remote().maxActiveStreams(TransportLimits.STREAMS);
        http.streams.local().flowController().incrementWindowSize(http.streams.connectionStream(), CONNECTION_WINDOW);
        connection.flushSoon();
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        onHeadersRead(context, id, headers, padding, last);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int id, Http2Headers headers, int padding, boolean last)
            throws Http2Exception {

        Http2Stream stream = streams.stream(id);
        Http2ResponseChannel known = stream.getProperty(wires);
        if (known != null) {
            // trailers, which mean nothing here
            known.content(Unpooled.EMPTY_BUFFER, 0, last);
            return;
        }
        Http2ResponseChannel wire = new Http2ResponseChannel(connection, handler, context, stream, head(id, headers));
        stream.setProperty(wires, wire);
        wire.exchange().begin(last ? 0 : headers.getLong(HttpHeaderNames.CONTENT_LENGTH, -1));
    }

    private RequestHead head(int id, Http2Headers headers) throws Http2Exception {
        if (headers.method() == null
                || headers.path() == null
                || HttpHeaderValidationUtil.validateToken(headers.method()) >= 0) {
            throw Http2Exception.streamError(id, Http2Error.PROTOCOL_ERROR, "a request needs :method and :path");
        }
        List<Map.Entry<String, String>> fields = new ArrayList<>(headers.size());
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(header.getKey())) {
                String value = header.getValue().toString();
                if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0 || value.indexOf(0) >= 0) {
                    throw Http2Exception.streamError(id, Http2Error.PROTOCOL_ERROR, "a header has a line break");
                }
                fields.add(Map.entry(header.getKey().toString(), value));
            }
        }
        if (headers.authority() != null && !headers.contains(HttpHeaderNames.HOST)) {
            fields.add(Map.entry("host", headers.authority().toString()));
        }
        return connection.head(headers.method().toString(), headers.path().toString(), fields);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last) {

        Http2ResponseChannel wire = streams.stream(id).getProperty(wires);
        return wire == null ? data.readableBytes() + padding : wire.content(data, padding, last);
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        Http2ResponseChannel wire = stream.getProperty(wires);
        if (wire != null) {
            wire.exchange().end();
        }
    }
}
