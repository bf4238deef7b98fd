package org.nonos.mesh.gateway.service.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.proxy.Socks5ProxyHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.net.PortSharing;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;

/** The threads and sockets of links, and what a connection's bytes pass through: TLS, frames, its handler. */
final class LinkSockets {
    static final int ANY_PORT = 0;

    private static final int BACKLOG = 128;
    /**
     * Batches of cells are larger than what Netty's newer, adaptive allocator pools: it would ask the system for zeroed
     * memory with every batch.
     */
    private static final ByteBufAllocator ALLOCATOR = PooledByteBufAllocator.DEFAULT;

    /** One for two cores: a hand-over between threads costs more than what a cell needs. */
    private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    private final LinkNode node;
    private final LinkTls tls;
    private final TrafficMeter meter = new TrafficMeter();
    private volatile @Nullable Channel listener;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            THREADS, new DefaultThreadFactory("mesh-gateway-link", true), NativeSockets.handlers());

    LinkSockets(LinkNode node, LinkTls tls) {
        this.node = node;
        this.tls = tls;
    }

    ChannelFuture listen(Consumer<SocketChannel> accepted) {
        ChannelFuture bound = NativeSockets.listening(!node.settings().loopback() && NativeSockets.sharePorts())
                .group(loops)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, ALLOCATOR)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(initializer(accepted))
                .bind(node.settings().bind());
        listener = bound.channel();
        return bound;
    }

    /** {@link #ANY_PORT} where nothing listens. */
    int listeningPort() {
        Channel listening = listener;
        return listening != null && listening.localAddress() instanceof InetSocketAddress address
                ? address.getPort()
                : ANY_PORT;
    }

    /** @param fromPort the listener's or a link's, to leave from where that can be done: a router then shows both as one port */
    ChannelFuture connect(InetSocketAddress address, int fromPort, Consumer<SocketChannel> opened) {
        Bootstrap bootstrap = NativeSockets.connecting(fromPort != ANY_PORT && NativeSockets.sharePorts());
        if (NativeSockets.sharePorts()) {
            // With any port too, so that a punch can leave from it later.
            bootstrap.option(ChannelOption.SO_REUSEADDR, true);
            if (fromPort != ANY_PORT) {
                bootstrap.localAddress(
                        new InetSocketAddress(node.settings().bind().getAddress(), fromPort));
            } else if (PortSharing.needsBindBeforeConnect()) {
                String wildcard = address.getAddress() instanceof Inet6Address ? "::" : "0.0.0.0";
                bootstrap.localAddress(new InetSocketAddress(InetAddress.ofLiteral(wildcard), 0));
            }
        }
        return bootstrap
                .group(loops)
                .option(ChannelOption.ALLOCATOR, ALLOCATOR)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, node.limits().dialTimeoutMillis())
                .handler(initializer(opened))
                .connect(address);
    }

    /** On a free port of the loopback interface. */
    ChannelFuture listenLocally(Consumer<SocketChannel> accepted) {
        return new ServerBootstrap()
                .group(loops)
                .channel(NativeSockets.listener())
                .childOption(ChannelOption.ALLOCATOR, ALLOCATOR)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(initializer(accepted))
                .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    }

    /** Calls one of the two consumers once, on the channel's thread: with the connection through the proxy, or with the reason why there is none. */
    void connect(Detour detour, Consumer<Channel> connected, Consumer<LinkEnd> failed) {
        Socks5ProxyHandler proxy = detour.handler();
        ChannelFuture toProxy = new Bootstrap()
                .group(loops)
                .channel(NativeSockets.connection())
                .disableResolver()
                .option(ChannelOption.ALLOCATOR, ALLOCATOR)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(initializer(channel -> channel.pipeline().addLast(proxy, new ChannelInboundHandlerAdapter() {
                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        // A refusal of the proxy is an outcome, and no error for the log.
                        if (proxy.isConnected()) {
                            context.fireExceptionCaught(cause);
                        }
                    }
                })))
                .connect(InetSocketAddress.createUnresolved(detour.host(), detour.port()));
        toProxy.addListener(reached -> {
            if (reached.isSuccess()) {
                proxy.connectFuture().addListener(done -> {
                    if (done.isSuccess()) {
                        connected.accept(toProxy.channel());
                    } else {
                        failed.accept(Detour.reasonOf(done.cause()));
                    }
                });
            } else {
                failed.accept(LinkEnd.PROXY_ABSENT);
            }
        });
    }

    private static ChannelInitializer<SocketChannel> initializer(Consumer<SocketChannel> action) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                action.accept(channel);
            }
        };
    }

    /** @param admitted counts as connected until the channel closes */
    void assemble(SocketChannel channel, InetAddress admitted, LinkHandler handler) {
        assemble(channel, () -> node.admission().release(admitted), handler);
    }

    /** @param release runs when the channel closes */
    void assemble(Channel channel, Runnable release, LinkHandler handler) {
        channel.closeFuture().addListener(done -> release.run());
        int timeoutMillis = handler.opening().patienceMillis(node.limits().handshakeTimeoutMillis());
        SslHandler secure = handler.opening().inbound()
                ? tls.serverHandler(channel.alloc(), timeoutMillis)
                : tls.clientHandler(channel.alloc(), timeoutMillis);
        BatchedReads.widen(channel);
        channel.pipeline()
                .addLast(meter)
                .addLast(new BatchedReads())
                .addLast(secure)
                .addLast(new PacedWrites(secure, node::now))
                .addLast(new FrameDecoder(Hello.MAX_BYTES, node.arena()))
                .addLast(handler);
    }

    TrafficMeter meter() {
        return meter;
    }

    EventLoop executor() {
        return loops.next();
    }

    void close() {
        loops.shutdownGracefully(50, 1_500, TimeUnit.MILLISECONDS).syncUninterruptibly();
    }
}
