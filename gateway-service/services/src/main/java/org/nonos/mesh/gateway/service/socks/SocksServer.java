package org.nonos.mesh.gateway.service.socks;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.link.HttpHint;
import org.nonos.mesh.gateway.service.link.NativeSockets;
import org.nonos.mesh.gateway.service.stream.LocalConnection;
import org.nonos.mesh.gateway.service.stream.StreamEnd;
import org.nonos.mesh.gateway.service.stream.TcpBridge;
import org.nonos.mesh.gateway.stream.ServiceLimits;
import org.nonos.mesh.platform.net.LoopbackCaller;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.TypedText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SOCKS5 and SOCKS4a for programs on this machine: CONNECT to names that end in ".mesh", nothing else. It admits
 * only {@link SocksClients}, asks for no password, and keeps no note of where anyone went. Who asks for something else is
 * told so, in the protocol that it speaks, and in the log. A request for a web page goes to the web server of {@link LocalNames}.
 */
public final class SocksServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SocksServer.class);
    /** Programs of this machine only. */
    public static final InetAddress ADDRESS = InetAddress.ofLiteral("127.0.0.1");

    private static final String SUFFIX = ".mesh";
    private static final int HTTP_PORT = 80;

    /** Browsers refuse to connect to it. */
    private static final int SSH_PORT = 22;

    private static final int BACKLOG = 512;
    private static final int MOST_BYTES_PASSED_OVER = 64 * 1024;
    private static final long LINGER_MILLIS = 1_000;

    private final int port;
    private final SocksClients clients;
    private final ServiceLimits limits;
    private final Reach reach;
    private final Optional<LocalNames> localNames;
    private final EventLoop loop;
    private final Consumer<String> refusals;
    private final StrayRequests strays;
    private final Set<LocalConnection> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();
    private volatile @Nullable Channel server;
    private boolean closed;

    /** The way to a destination in the mesh. */
    public interface Reach {

        /**
         * @param host is an address in lower case, without subdomains
         * @param isolation connections with different ones share no circuit
         * @return connected to the far service
         */
        StreamEnd connect(String host, int port, String isolation, long deadlineNanos) throws StreamFailure;
    }

    /**
     * @param port TCP; 0 takes a free one
     * @param loop on which it listens, and which carries the bytes of connections
     * @param strays hears of requests that people should mend
     */
    public SocksServer(
            int port,
            SocksClients clients,
            ServiceLimits limits,
            Reach reach,
            Optional<LocalNames> localNames,
            EventLoop loop,
            Consumer<String> refusals,
            StrayRequests strays) {
        this.port = port;
        this.clients = clients;
        this.limits = limits;
        this.reach = reach;
        this.localNames = localNames;
        this.loop = loop;
        this.refusals = refusals;
        this.strays = strays;
    }

    /**
     * Does nothing where it listens already or is closed, so it may be tried again.
     *
     * @throws IOException when the port cannot be had
     */
    public synchronized void start() throws IOException {
        if (closed || server != null) {
            return;
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NativeSockets.listener())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(clients.listenAt(port))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause());
        }
        server = bound.channel();
    }

    private void accept(SocketChannel channel) {
        if (!clients.admits(
                channel.remoteAddress().getAddress(), channel.localAddress().getAddress())) {
            refusals.accept("socks-foreign");
            channel.close();
            return;
        }
        if (open.size() >= limits.maxSocksConnections()) {
            refusals.accept("socks-too-many");
            channel.close();
            return;
        }
        LocalConnection connection = new LocalConnection(channel);
        open.add(connection);
        BooleanSupplier isOwnAccount = new AccountCheck(channel.remoteAddress(), channel.localAddress());
        Thread.ofVirtual().name("mesh-gateway-socks-connection").start(() -> serve(connection, isOwnAccount));
    }

    /** Asks the system only when a name is used, and remembers its answer for the connection. */
    private static final class AccountCheck implements BooleanSupplier {
        private final InetSocketAddress client;
        private final InetSocketAddress server;
        private @Nullable Boolean own;

        AccountCheck(InetSocketAddress client, InetSocketAddress server) {
            this.client = client;
            this.server = server;
        }

        @Override
        public synchronized boolean getAsBoolean() {
            if (own == null) {
                own = LoopbackCaller.isOwnAccount(client, server);
            }
            return own;
        }
    }

    private void serve(LocalConnection connection, BooleanSupplier isOwnAccount) {
        try (connection) {
            try {
                long deadlineNanos = in(limits.socksHandshakeMillis());
                if (localNames.isPresent()
                        && FirstBytes.of(connection, deadlineNanos).isHttp()) {
                    LocalPipe.run(connection, localNames.get().connectToWeb(isOwnAccount));
                    return;
                }
                SocksRequest request = SocksRequest.read(connection.input(deadlineNanos), connection.output());
                requests.incrementAndGet();
                connect(connection, request, isOwnAccount);
            } catch (SocksRequest.Refused e) {
                refusals.accept(e.code());
                strays.refused(e.reason(), address(), e.asked());
                answer(connection, e);
            } catch (SocketTimeoutException e) {
                refusals.accept("socks-slow");
            }
        } catch (IOException e) {
            LOG.debug("a SOCKS connection broke off: {}", e.getClass().getSimpleName());
        } finally {
            open.remove(connection);
        }
    }

    /** What the program said behind its request is read too: unread, it would make the close a reset, which can overtake the answer. */
    private void answer(LocalConnection connection, SocksRequest.Refused refused) throws IOException {
        byte[] answer = refused.reason() == SocksRefusal.HTTP
                ? HttpHint.answer("501 This is a SOCKS5 proxy; use socks5h://" + address())
                : refused.answer();
        if (answer.length == 0) {
            return;
        }
        connection.output().write(answer);
        connection.shutdownOutput();
        InputStream rest = connection.input(in(LINGER_MILLIS));
        byte[] passedOver = new byte[4_096];
        int left = MOST_BYTES_PASSED_OVER;
        while (left > 0) {
            int count = rest.read(passedOver);
            left = count < 0 ? 0 : left - count;
        }
    }

    private static long in(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void connect(LocalConnection connection, SocksRequest request, BooleanSupplier isOwnAccount)
            throws IOException {
        String host = TypedText.word(request.host()).toLowerCase(Locale.ROOT);
        if (!host.endsWith(SUFFIX)) {
            throw new SocksRequest.Refused(
                    SocksRefusal.OUTSIDE, request.host(), SocksReply.NOT_ALLOWED.encode(request.version()));
        }
        Function<SocksReply, byte[]> replies = reply -> reply.encode(request.version());
        LocalNames names = localNames.filter(it -> it.isName(host)).orElse(null);
        if (names == null) {
            bridge(connection, request, ServiceAddress.withoutSubdomains(host), replies);
        } else if (request.port() == SSH_PORT
                || (request.port() != HTTP_PORT && !request.isolation().isEmpty())) {
            String address = names.addressOf(host, isOwnAccount)
                    .orElseThrow(() -> new SocksRequest.Refused(
                            SocksRefusal.UNREACHABLE, replies.apply(SocksReply.HOST_UNREACHABLE)));
            bridge(connection, request, address, replies);
        } else {
            connection.output().write(replies.apply(SocksReply.SUCCEEDED));
            connectByFirstBytes(connection, request, host, names, isOwnAccount);
        }
    }

    /** Any web page can make a browser ask for a name, so nothing is resolved until the program has shown that it is no browser. */
    private void connectByFirstBytes(
            LocalConnection connection,
            SocksRequest request,
            String host,
            LocalNames names,
            BooleanSupplier isOwnAccount)
            throws IOException {
        FirstBytes first = FirstBytes.of(connection, in(limits.reachMillis()));
        if (first == FirstBytes.TLS) {
            throw new SocksRequest.Refused(SocksRefusal.TLS_TO_NAME, SocksRequest.TLS_ALERT);
        }
        Optional<String> address = first == FirstBytes.HTTP || first == FirstBytes.OTHER
                ? names.addressOf(host, isOwnAccount)
                : Optional.empty();
        if (address.isPresent()) {
            bridge(
                    connection,
                    request,
                    address.get(),
                    reply -> reply != SocksReply.SUCCEEDED && first.isHttp()
                            ? HttpHint.answer("502 No web server answered at this name; "
                                    + ServiceAddress.adviceIfUnreachable(address.get()))
                            : new byte[0]);
        } else if (first.isHttp()) {
            LocalPipe.run(connection, names.connectToWeb(isOwnAccount));
        } else if (first == FirstBytes.OTHER) {
            throw new SocksRequest.Refused(SocksRefusal.UNREACHABLE, new byte[0]);
        }
    }

    /** @param replies what the program is sent for each outcome */
    private void bridge(
            LocalConnection connection, SocksRequest request, String address, Function<SocksReply, byte[]> replies)
            throws IOException {
        StreamEnd stream;
        try {
            stream = reach.connect(address, request.port(), request.isolation(), in(limits.reachMillis()));
        } catch (StreamFailure e) {
            LOG.info("SOCKS: a destination could not be reached: {}", e.sentence());
            throw new SocksRequest.Refused(SocksRefusal.UNREACHABLE, replies.apply(SocksReply.of(e.reason())));
        }
        TcpBridge.run(connection, stream, replies.apply(SocksReply.SUCCEEDED));
    }

    /** "127.0.0.1:port", or empty when it does not listen. */
    public String address() {
        int bound = port();
        return bound == 0 ? "" : "127.0.0.1:" + bound;
    }

    /** 0 when it does not listen. */
    public int port() {
        Channel listening = server;
        return listening != null && listening.localAddress() instanceof InetSocketAddress address
                ? address.getPort()
                : 0;
    }

    public int connections() {
        return open.size();
    }

    /** Requests for a destination since the start. */
    public long requests() {
        return requests.get();
    }

    /** Whether a program has lately asked for what is not in the mesh. */
    public boolean leadsOutside() {
        return strays.lately();
    }

    @Override
    public synchronized void close() {
        closed = true;
        Channel listening = server;
        if (listening != null) {
            listening.close().awaitUninterruptibly();
        }
        open.forEach(LocalConnection::close);
    }
}
