package org.nakhoda.node.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.nakhoda.node.budget.UnauthenticatedConnectionLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens with TLS and asks every client for a certificate of the cluster's authority; who has none needs a token. */
public final class AgentServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentServer.class);
    /** No endpoint reads a body, and it is buffered before the client is authenticated. */
    private static final int MAX_BODY = 16 * 1024;

    /** The command of an exec is in the URL. */
    private static final int MAX_REQUEST_LINE = 128 * 1024;

    private static final int AUTHORITY_CHECK_SECONDS = 2;

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(2, new DefaultThreadFactory("server", true), EpollIoHandler.newFactory());
    private final UnauthenticatedConnectionLimit anonymous = new UnauthenticatedConnectionLimit();
    private final StreamLimits limits = new StreamLimits();
    private final Identity identity;
    private final TokenAuthorizer tokens;
    private final RevokedCertificateGuard certificates;
    private final NodeAndPodInfoEndpoints pages;
    private final StreamingEndpoints streams;
    private final Executor executor;
    /** Null until there is a certificate. */
    private volatile SslContext tls;

    private Channel listener;
    private volatile FileTime authorityModified;

    /** The files of the server's identity and of the authority that clients' certificates must be from, in PEM. */
    public record Identity(Path certificate, Path key, Path authority) {
        /** Of the files as they are now. */
        public SslContext tls() throws IOException {
            return SslContextBuilder.forServer(certificate.toFile(), key.toFile())
                    .sslProvider(SslProvider.JDK)
                    .trustManager(authority.toFile())
                    .clientAuth(ClientAuth.OPTIONAL)
                    .build();
        }
    }

    /**
     * @param identity without its certificate at first, if the node is new: nobody can connect until {@link #renewed}
     * @param executor may block
     */
    public AgentServer(
            Identity identity,
            TokenAuthorizer tokens,
            RevokedCertificateGuard certificates,
            NodeAndPodInfoEndpoints pages,
            StreamingEndpoints streams,
            Executor executor)
            throws IOException {
        this.identity = identity;
        this.tokens = tokens;
        this.certificates = certificates;
        this.pages = pages;
        this.streams = streams;
        this.executor = executor;
        if (Files.exists(identity.certificate)) {
            renewed();
        }
    }

    /** The identity's files have others in them: who connects from now on is shown the new certificate. */
    public synchronized void renewed() throws IOException {
        authorityModified = Files.getLastModifiedTime(identity.authority);
        tls = identity.tls();
    }

    private void reloadChangedAuthority() {
        try {
            if (tls != null && !Files.getLastModifiedTime(identity.authority).equals(authorityModified)) {
                renewed();
                LOG.info("Reloaded the client CA {}", identity.authority);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "Failed to reload the client CA {}, keeping the previous one: {}",
                    identity.authority,
                    e.getMessage());
        }
    }

    /**
     * @param port 0 for any that is free
     * @return the one it listens on
     */
    public int start(int port) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(EpollServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        SslContext present = tls;
                        if (present == null) {
                            channel.close();
                            return;
                        }
                        anonymous.add(channel);
                        channel.pipeline()
                                .addLast("tls", present.newHandler(channel.alloc()))
                                .addLast(
                                        "http",
                                        new HttpServerCodec(
                                                new HttpDecoderConfig().setMaxInitialLineLength(MAX_REQUEST_LINE)))
                                .addLast("whole", new HttpObjectAggregator(MAX_BODY))
                                .addLast(
                                        "requests",
                                        new AgentRequestDispatcher(
                                                anonymous, limits, tokens, certificates, pages, streams, executor));
                    }
                });
        try {
            listener = bootstrap.bind(port).sync().channel();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while opening port " + port, e);
        } catch (Exception e) {
            throw new IOException("cannot listen on port " + port + ": " + e.getMessage(), e);
        }
        listener.eventLoop()
                .scheduleWithFixedDelay(
                        () -> executor.execute(this::reloadChangedAuthority),
                        AUTHORITY_CHECK_SECONDS,
                        AUTHORITY_CHECK_SECONDS,
                        TimeUnit.SECONDS);
        int actual = ((InetSocketAddress) listener.localAddress()).getPort();
        LOG.info("Listening on port {}", actual);
        return actual;
    }

    @Override
    public void close() {
        if (listener != null) {
            listener.close();
        }
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
