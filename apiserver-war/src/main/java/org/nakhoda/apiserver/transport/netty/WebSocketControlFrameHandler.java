package org.nakhoda.apiserver.transport.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/** Listens to the client of a WebSocket that only this server has something to say on: to its pings and its farewell. */
final class WebSocketControlFrameHandler extends SimpleChannelInboundHandler<WebSocketFrame> {
    private static final int LARGEST_FRAME = 64 * 1024;

    private final HttpExchange exchange;
    private boolean leaving;

    private WebSocketControlFrameHandler(HttpExchange exchange) {
        this.exchange = exchange;
    }

    /** Makes a WebSocket of a connection that carries plain bytes up to this handler. */
    static void before(ChannelHandlerContext last, HttpExchange exchange) {
        last.pipeline()
                .addBefore(last.name(), null, new WebSocket13FrameEncoder(false))
                .addBefore(last.name(), null, new WebSocket13FrameDecoder(true, false, LARGEST_FRAME))
                .addBefore(last.name(), null, new WebSocketControlFrameHandler(exchange));
        WebSocketKeepAlive.during(exchange, () -> {
            if (last.channel().isWritable()) {
                exchange.send(new PingWebSocketFrame(), 0, false);
            }
        });
    }

    static WebSocketFrame farewell() {
        return new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE, "");
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        exchange.connection().decoded();
        if (frame instanceof PingWebSocketFrame && context.channel().isWritable()) {
            context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
        } else if (frame instanceof CloseWebSocketFrame && !leaving) {
            leaving = true;
            exchange.send(farewell(), 0, true);
            context.flush();
        }
    }
}
