package org.nonos.mesh.gateway.service.link;

import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Listens for the connections of peers, and knows where it can be reached. */
final class LinkAcceptor {
    private final LinkNode node;
    private final LinkSockets sockets;
    private final LinkTable table;
    private final LinkDialer dialer;
    private @Nullable Channel server;
    private Optional<String> mapped = Optional.empty();
    private Optional<String> overlay = Optional.empty();

    LinkAcceptor(LinkNode node, LinkSockets sockets, LinkTable table, LinkDialer dialer) {
        this.node = node;
        this.sockets = sockets;
        this.table = table;
        this.dialer = dialer;
    }

    /** Listens. @throws OperatorError when the port is taken */
    void start() {
        if (node.settings().hidden()) {
            return;
        }
        try {
            server = sockets.listen(this::accept).syncUninterruptibly().channel();
        } catch (Exception e) {
            throw new OperatorError(
                    "link-port-taken",
                    "the node cannot listen for peers on "
                            + Endpoints.format(node.settings().bind()) + " (" + e.getMessage()
                            + "); stop the program that uses the port, or set mesh.gateway.link-port to a free one",
                    e);
        }
        refresh(Optional.empty());
    }

    /** @param mapped where the router takes links for this node */
    synchronized void refresh(Optional<String> mapped) {
        this.mapped = mapped;
        Stream<String> direct =
                node.settings().hidden() ? Stream.empty() : Stream.concat(mapped.stream(), ownEndpoints().stream());
        node.hello()
                .listensAt(Stream.concat(
                                direct.limit(
                                        Hello.MAX_ENDPOINTS - overlay.stream().count()),
                                overlay.stream())
                        .toList());
    }

    synchronized void overlayAt(Optional<String> endpoint) {
        overlay = endpoint;
        refresh(mapped);
    }

    /** All who come here seem to be of this machine, so nobody is judged or answered by address. Closes with the threads. */
    int listenFor(Carrier carrier) {
        Channel listening = sockets.listenLocally(channel -> {
                    if (admits(
                            channel,
                            table.refusal().orElseGet(() -> node.admission().admitCarried(true)))) {
                        sockets.assemble(
                                channel,
                                node.admission()::releaseCarried,
                                new LinkHandler(node, table, dialer, Opening.ACCEPTED.over(carrier)));
                    }
                })
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    private boolean admits(Channel channel, String refusal) {
        if (!refusal.isEmpty()) {
            node.refused(refusal);
            channel.close();
        }
        return refusal.isEmpty();
    }

    /** The port that the listener has. */
    int port() {
        Channel listening = server;
        return listening != null && listening.localAddress() instanceof InetSocketAddress address
                ? address.getPort()
                : node.settings().bind().getPort();
    }

    private List<String> ownEndpoints() {
        if (!node.settings().advertised().isEmpty()) {
            return List.copyOf(node.settings().advertised());
        }
        InetAddress bound = node.settings().bind().getAddress();
        boolean everywhere = bound == null || bound.isAnyLocalAddress();
        if (node.settings().loopback() || !everywhere) {
            InetAddress address = everywhere ? InetAddress.getLoopbackAddress() : bound;
            return List.of(Endpoints.format(new InetSocketAddress(address, port())));
        }
        return Endpoints.ofInterfaces(port());
    }

    private void accept(SocketChannel channel) {
        InetAddress address = channel.remoteAddress().getAddress();
        String refusal = table.refusal().orElseGet(() -> node.admission().admitInbound(address));
        if (refusal.equals(LinkEnd.TOO_MANY_LINKS.code()) && node.admission().admitReferral(address)) {
            node.refused(refusal);
            sockets.assemble(channel, node.admission()::releaseReferral, LinkHandler.forReferral(node, table, dialer));
            return;
        }
        if (!admits(channel, refusal)) {
            return;
        }

        channel.pipeline().addLast(new HttpVisitor());
        sockets.assemble(channel, address, new LinkHandler(node, table, dialer, dialer.openingFrom(address)));
    }

    void close() {
        Channel listening = server;
        if (listening != null) {
            listening.close().syncUninterruptibly();
        }
    }
}
