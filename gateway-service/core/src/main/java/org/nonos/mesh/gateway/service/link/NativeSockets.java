package org.nonos.mesh.gateway.service.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.NetworkChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.nonos.mesh.gateway.link.OverflowDetector;
import org.nonos.mesh.gateway.link.SendRoom;
import org.nonos.mesh.platform.net.PortSharing;

/**
 * What sockets on the plane's threads are made of: Linux's epoll without the JDK's selector in between, or that selector
 * where Netty has no library for the platform. All sockets of one thread are of one kind.
 */
public final class NativeSockets {

    private static final boolean EPOLL = Epoll.isAvailable();
    private static final ChannelOption<Integer> REUSE_PORT = new IntegerUnixChannelOption("SO_REUSEPORT", 1, 15);

    private static final ChannelOption<Integer> READ_THRESHOLD = new IntegerUnixChannelOption("SO_RCVLOWAT", 1, 18);

    /** Linux's {@code TCP_CA_NAME_MAX}. */
    private static final int ALGORITHM_NAME_BYTES = 16;

    private static final ChannelOption<ByteBuffer> CONGESTION_CONTROL =
            new RawUnixChannelOption("TCP_CONGESTION", 6, 13, ALGORITHM_NAME_BYTES);

    /** Netty's own view of {@code struct tcp_info} ends before the fields that Linux 4.6 has added. */
    private static final ChannelOption<ByteBuffer> TCP_INFO =
            new RawUnixChannelOption("TCP_INFO_WITH_UNSENT", 6, 11, 148);

    private static final int SEGMENT_BYTES_AT = 16;
    private static final int WINDOW_SEGMENTS_AT = 80;
    private static final int PACING_RATE_AT = 104;
    private static final int UNSENT_BYTES_AT = 144;

    private NativeSockets() {}

    /** False where Linux refuses: it lacks BBR, or does not let this process choose it. Other systems are not asked. */
    static boolean requestBbr(Channel channel) {
        return requestCongestionControl(channel, "bbr");
    }

    /**
     * Returns BBR to its startup phase. After light traffic, it can take the rate of a few cells for that of the line, and
     * then needs some fifty round trips to recover. Linux resets an algorithm only when it changes, and always has Reno.
     *
     * @return as {@link #requestBbr}
     */
    static boolean restartBbr(Channel channel) {
        requestCongestionControl(channel, "reno");
        return requestBbr(channel);
    }

    /** Asks for an algorithm that slows down when packets are lost. Every process may choose Reno, but not always CUBIC. */
    static void requestLossBased(Channel channel) {
        if (!requestCongestionControl(channel, "cubic")) {
            requestCongestionControl(channel, "reno");
        }
    }

    /** Returns the kernel's figures for a connection, or nothing if the connection is closed or does not use epoll. */
    static Optional<OverflowDetector.Sample> sample(Channel channel) {
        if (!(channel instanceof EpollSocketChannel socket && socket.isActive())) {
            return Optional.empty();
        }
        try {
            EpollTcpInfo info = socket.tcpInfo();
            return Optional.of(new OverflowDetector.Sample(info.rtt(), info.totalRetrans(), info.sndMss()));
        } catch (ChannelException e) {
            return Optional.empty();
        }
    }

    /** Returns what the socket holds and how fast it sends, or nothing if the kernel does not say. */
    static Optional<SendRoom> sendRoom(Channel channel) {
        if (!(channel instanceof EpollSocketChannel socket && socket.isActive())) {
            return Optional.empty();
        }
        try {
            ByteBuffer info = socket.config().getOption(TCP_INFO).clear().order(ByteOrder.nativeOrder());
            long rate = info.getLong(PACING_RATE_AT);
            return Optional.of(new SendRoom(
                    Integer.toUnsignedLong(info.getInt(UNSENT_BYTES_AT)),
                    (long) info.getInt(SEGMENT_BYTES_AT) * info.getInt(WINDOW_SEGMENTS_AT),
                    rate <= 0 ? Long.MAX_VALUE : rate));
        } catch (ChannelException e) {
            return Optional.empty();
        }
    }

    /** Returns how often in a row the kernel has sent the same data again, or 0 if that is not known. */
    static int retransmitsInARow(Channel channel) {
        try {
            return channel instanceof EpollSocketChannel socket && socket.isActive()
                    ? socket.tcpInfo().retransmits()
                    : 0;
        } catch (ChannelException e) {
            return 0;
        }
    }

    private static boolean requestCongestionControl(Channel channel, String algorithm) {
        byte[] name = Arrays.copyOf(algorithm.getBytes(StandardCharsets.US_ASCII), ALGORITHM_NAME_BYTES);
        try {
            if (channel instanceof EpollSocketChannel) {
                channel.config().setOption(CONGESTION_CONTROL, ByteBuffer.wrap(name));
            }
            return true;
        } catch (ChannelException e) {
            return !channel.isActive();
        }
    }

    public static IoHandlerFactory handlers() {
        return EPOLL ? EpollRegistrations::new : NioIoHandler.newFactory();
    }

    public static Class<? extends ServerSocketChannel> listener() {
        return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Whether connections can leave from the port of a listener. */
    public static boolean sharePorts() {
        return EPOLL || PortSharing.isAvailable();
    }

    /** Whether links can choose BBR and limit their unsent bytes. */
    public static boolean tuneTcp() {
        return EPOLL;
    }

    /** @param shared whether connections may leave from its port; needs {@link #sharePorts} */
    static ServerBootstrap listening(boolean shared) {
        return shared && !EPOLL
                ? new ServerBootstrap()
                        .channelFactory(sharing(
                                SelectorProvider.provider()::openServerSocketChannel, NioServerSocketChannel::new))
                : new ServerBootstrap().channel(listener()).option(REUSE_PORT, shared ? 1 : null);
    }

    /** Likewise. Netty's own option for {@code SO_REUSEPORT} is not taken by connecting sockets. */
    static Bootstrap connecting(boolean shared) {
        return shared && !EPOLL
                ? new Bootstrap()
                        .channelFactory(sharing(SelectorProvider.provider()::openSocketChannel, NioSocketChannel::new))
                : new Bootstrap().channel(connection()).option(REUSE_PORT, shared ? 1 : null);
    }

    private static <S extends NetworkChannel, C extends Channel> ChannelFactory<C> sharing(
            Callable<S> open, Function<S, C> wrap) {
        return () -> {
            try {
                return wrap.apply(PortSharing.enable(open.call()));
            } catch (Exception e) {
                throw new ChannelException("cannot open a socket", e);
            }
        };
    }

    /** The kernel takes no more while so many bytes wait that it has not sent; what is under way does not count. */
    static void limitUnsent(Channel channel, long bytes) {
        if (channel instanceof EpollSocketChannel socket && socket.isActive()) {
            socket.config().setTcpNotSentLowAt(bytes);
        }
    }

    /** The kernel reports the socket as readable only when it holds this many bytes, is full, or has been closed. */
    static void reportFrom(Channel channel, int bytes) {
        if (channel instanceof EpollSocketChannel socket && socket.isActive()) {
            socket.config().setOption(READ_THRESHOLD, bytes);
        }
    }

    public static Class<? extends SocketChannel> connection() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
