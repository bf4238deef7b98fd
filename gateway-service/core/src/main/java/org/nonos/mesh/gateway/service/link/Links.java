package org.nonos.mesh.gateway.service.link;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.link.ProbeBudget;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** All links of this node, as the rest of the gateway uses them. */
public final class Links implements AutoCloseable {

    /** 16 MiB of idle cells. */
    private static final int SPARE_CELLS = 4_096;

    private final LinkNode node;
    private final LinkSockets sockets;
    private final LinkTable table;
    private final LinkDialer dialer;
    private final LinkAcceptor acceptor;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Dials wait for this, because a listener that is added later would never learn of a link that is already up. */
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    public Links(
            LinkSettings settings,
            GatewayLimits limits,
            RealmGate gate,
            HybridIdentity identity,
            SecureRandom random,
            LongSupplier clock,
            Consumer<String> refusals,
            LinkListener listener) {
        this(
                settings,
                limits,
                gate,
                identity,
                new LinkTls(identity.classical(), random, clock, settings.postQuantumRequired()),
                random,
                clock,
                refusals,
                listener);
    }

    Links(
            LinkSettings settings,
            GatewayLimits limits,
            RealmGate gate,
            HybridIdentity identity,
            LinkTls tls,
            SecureRandom random,
            LongSupplier clock,
            Consumer<String> refusals,
            LinkListener listener) {
        this.node = new LinkNode(
                identity,
                settings,
                limits,
                gate,
                new OwnHello(gate.realm(), random),
                new AtomicLong(),
                new BandwidthCap(settings.capBytesPerSecond()),
                new BandwidthCap(settings.capBytesPerSecond()),
                new ProbeBudget(),
                new Admission(limits, LinkNode::steadyMillis),
                new CellArena(SPARE_CELLS),
                clock,
                refusals,
                listener);
        this.sockets = new LinkSockets(node, tls);
        this.table = new LinkTable(node);
        this.dialer = new LinkDialer(node, sockets, table);
        this.acceptor = new LinkAcceptor(node, sockets, table, dialer);
    }

    /** Listens, and begins the dials that were asked for until now. @throws OperatorError when the port is taken */
    public void start() {
        acceptor.start();
        started.complete(true);
    }

    private void onceStarted(Runnable dial) {
        if (started.isDone()) {
            dial.run();
        } else {
            started.thenRun(dial);
        }
    }

    /** From now on this node measures its peers' rates, one at a time, and lets them measure its own. */
    public void startProbing() {
        node.probes().open();
        executor()
                .scheduleWithFixedDelay(
                        new PeriodicTask(() -> table.standing().stream()
                                .filter(NettyLink::isProbeDue)
                                .findFirst()
                                .ifPresent(NettyLink::askForProbe)),
                        ProbeBudget.GAP_MILLIS,
                        ProbeBudget.GAP_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    /** For tests in virtual time: takes a channel as if the listener had admitted it. */
    void accept(Channel channel, Runnable release) {
        sockets.assemble(channel, release, new LinkHandler(node, table, dialer, Opening.ACCEPTED));
    }

    /** The port that the listener has. */
    public int port() {
        return acceptor.port();
    }

    /** Dials unless there is a link or a dial already. Ends in {@code linkUp} or {@code dialFailed}. */
    public void dial(NodeId peer, Collection<String> targets) {
        dial(peer, targets, List.of());
    }

    /** @param named targets whose host names the operator gave */
    public void dial(NodeId peer, Collection<String> targets, Collection<String> named) {
        onceStarted(() -> dialer.dial(peer, targets, named));
    }

    /**
     * Dials a peer that dials this node at the same moment; ends as {@link #dial} does.
     *
     * @param seenBy the peer dials where that node sees this one, so the punch leaves from the port of the link with it
     */
    public void punch(NodeId peer, String endpoint, Optional<NodeId> seenBy, int waitMillis, int retryMillis) {
        Endpoints.parse(endpoint, false)
                .ifPresent(address -> onceStarted(() -> dialer.punch(peer, address, seenBy, waitMillis, retryMillis)));
    }

    /** Whether that node answers a TLS handshake at that address. Makes no link, and leaves one that stands alone. */
    public CompletableFuture<Boolean> checkAddress(NodeId peer, String endpoint) {
        return dialer.check(peer, endpoint);
    }

    /** Whether all links run over an overlay. */
    public boolean isHidden() {
        return node.settings().hidden();
    }

    /** From now on dials ask it too. */
    public void useDetours(Detour.Source source) {
        dialer.useDetours(source);
    }

    /** The port of 127.0.0.1 to which that carrier is to bring its connections. */
    public int listenFor(Carrier carrier) {
        return acceptor.listenFor(carrier);
    }

    /** Where an overlay reaches this node just now. */
    public void overlayEndpoint(Optional<OverlayEndpoint> endpoint) {
        acceptor.overlayAt(endpoint.map(it -> it.endpoint().text()));
    }

    /** Whether a connection comes about that way; blocks until that is known. */
    public boolean connects(Detour detour) {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        sockets.connect(
                detour,
                channel -> {
                    channel.close();
                    connected.complete(true);
                },
                _ -> connected.complete(false));
        return connected.join();
    }

    public boolean isDialling(NodeId peer) {
        return dialer.isDialling(peer);
    }

    /** Of the dials since the last link with it. */
    public Optional<LinkEnd> lastFailure(NodeId peer) {
        return dialer.lastFailure(peer);
    }

    /** Returns what the host names in invitations led to at the last attempt, for the inviters that have not been reached since. */
    public Map<NodeId, List<HostLookup>> lookups() {
        return dialer.lookups();
    }

    /** Returns the nodes whose last dial has ended for that reason. */
    public List<NodeId> failedWith(LinkEnd reason) {
        return dialer.failedWith(reason);
    }

    /** Returns the current round trip to each peer, in milliseconds. A peer that has not answered in time gets at least that time. */
    public CompletableFuture<Map<NodeId, Integer>> measureRoundTrips(int waitMillis) {
        Map<NodeId, Integer> millis = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(table.standing().stream()
                        .filter(link -> link.carrier().isEmpty())
                        .map(link -> link.refreshRoundTrip()
                                .thenApply(_ -> 0)
                                .completeOnTimeout(waitMillis, waitMillis, TimeUnit.MILLISECONDS)
                                .thenAccept(least -> millis.put(
                                        link.peer(),
                                        Math.max(least, link.figures().rttMicros() / 1_000))))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> millis);
    }

    /** Measures how many bytes a second that peer sends, and tells nobody else. The result is 0 if no measurement is possible, and comes within 8 s. */
    public CompletableFuture<Integer> measureRate(NodeId peer) {
        return table.standing().stream()
                .filter(link -> link.peer().equals(peer))
                .findFirst()
                .map(NettyLink::measureRate)
                .orElseGet(() -> CompletableFuture.completedFuture(0));
    }

    /** This machine has these addresses no more. */
    public void lose(Set<InetAddress> addresses) {
        node.hello().moved();
        dialer.cancelAll();
        table.standing().forEach(link -> link.lose(addresses));
    }

    /** Finds the endpoints anew; the one that a router maps or a file names comes first. */
    public void refreshEndpoints(Optional<String> mapped) {
        acceptor.refresh(mapped);
    }

    public List<ClockVote> clockVotes() {
        return table.standing().stream()
                .flatMap(link -> link.clockVote().stream())
                .toList();
    }

    /** This machine's clock has jumped, so what was measured against it is void. */
    public void forgetClocks() {
        table.standing().forEach(NettyLink::doubt);
    }

    /** What peers are told of this node's correction. */
    public void clockCorrectedBy(long millis) {
        node.clockCorrectionMillis().set(millis);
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

    /** Whether the bandwidth cap holds links back just now. */
    public boolean isCapped() {
        return node.sending().binds() || node.receiving().binds();
    }

    public TrafficMeter meter() {
        return sockets.meter();
    }

    /** Says goodbye on all links and makes no new ones, until the suspension is lifted. */
    public void suspend(boolean suspended) {
        table.suspend(suspended);
    }

    public RealmGate gate() {
        return node.gate();
    }

    /** Proves the new realm keys on every link, and ends the links that rest on none of them. */
    public void replaceKeys(RealmKeys keys) {
        node.gate().replace(keys);
        table.standing().forEach(NettyLink::keysChanged);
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
        close(Goodbye.STOPPING);
    }

    /** Closes all links with this goodbye, and takes no more. */
    public void close(Goodbye told) {
        // With prepared beans the framework closes this again, after the lifecycle: they lose destroyMethod = "".
        if (closed.getAndSet(true)) {
            return;
        }
        table.close(told);
        acceptor.close();
        sockets.close();
    }

    /** Names the members. A dial that reaches one of them in the place of another node keeps that connection. */
    public void expect(Set<NodeId> members) {
        dialer.expect(members);
    }

    /** Tries the last addresses of a missing member. Any other dial or punch replaces this one, and {@link #isDialling} leaves it out. */
    public void redial(NodeId peer, Collection<String> targets) {
        onceStarted(() -> dialer.redial(peer, targets));
    }
}
