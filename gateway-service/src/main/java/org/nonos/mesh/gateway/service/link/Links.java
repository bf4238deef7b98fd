package org.nonos.mesh.gateway.service.link;

import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Realm;

/** All links of this node, as the rest of the gateway uses them. */
public final class Links implements AutoCloseable {

    /** 16 MiB of idle cells. */
    private static final int SPARE_CELLS = 4_096;

    private final LinkNode node;
    private final LinkSockets sockets;
    private final LinkTable table;
    private final LinkDialer dialer;
    private final LinkAcceptor acceptor;

    public Links(
            LinkSettings settings,
            GatewayLimits limits,
            Realm realm,
            Signer signer,
            SecureRandom random,
            LongSupplier clock,
            Consumer<String> refusals,
            LinkListener listener) {
        this(
                settings,
                limits,
                realm,
                signer.nodeId(),
                new LinkTls(signer, random, clock, settings.postQuantumRequired()),
                random,
                clock,
                refusals,
                listener);
    }

    Links(
            LinkSettings settings,
            GatewayLimits limits,
            Realm realm,
            NodeId self,
            LinkTls tls,
            SecureRandom random,
            LongSupplier clock,
            Consumer<String> refusals,
            LinkListener listener) {
        this.node = new LinkNode(
                self,
                settings,
                limits,
                new OwnHello(realm, random),
                new Admission(limits, clock),
                new CellArena(SPARE_CELLS),
                clock,
                refusals,
                listener);
        this.sockets = new LinkSockets(node, tls);
        this.table = new LinkTable(node);
        this.dialer = new LinkDialer(node, sockets, table);
        this.acceptor = new LinkAcceptor(node, sockets, table, dialer);
    }

    /** Listens. @throws OperatorError when the port is taken */
    public void start() {
        acceptor.start();
    }

    /** The port that the listener has. */
    public int port() {
        return acceptor.port();
    }

    /** Dials unless there is a link or a dial already. Ends in {@code linkUp} or {@code dialFailed}. */
    public void dial(NodeId peer, Collection<String> targets) {
        dialer.dial(peer, targets);
    }

    public Optional<Link> find(NodeId peer) {
        return table.find(peer);
    }

    public List<Link> all() {
        return table.all();
    }

    /** On all links since the start, those that are gone included. */
    public double bytesReceived() {
        return table.bytesReceived();
    }

    public double bytesSent() {
        return table.bytesSent();
    }

    /** The links that stand, told to {@code first} before any later change can be: for whoever joins late. */
    public void snapshot(Consumer<List<Link>> first) {
        table.snapshot(first);
    }

    /** Adds to a peer's penalties; enough of them close the link and ban the peer for a while. */
    public void penalise(NodeId peer, String reason, int weight) {
        table.penalise(peer, reason, weight);
    }

    public Admission admission() {
        return node.admission();
    }

    public List<String> endpoints() {
        return node.hello().endpoints();
    }

    public NodeId self() {
        return node.self();
    }

    /** Where cells that arrive have their buffers from. */
    public CellArena arena() {
        return node.arena();
    }

    /** The thread on which cells are best dealt with: one that reads links. */
    public EventLoop executor() {
        return sockets.executor();
    }

    @Override
    public void close() {
        table.close();
        acceptor.close();
        sockets.close();
    }
}
