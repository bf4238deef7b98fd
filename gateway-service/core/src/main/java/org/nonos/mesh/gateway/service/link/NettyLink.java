package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.admission.CarrierBudget;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.link.KeepAlive;
import org.nonos.mesh.gateway.link.LinkClaim;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.gateway.link.RoundTrip;
import org.nonos.mesh.gateway.link.ShortCells;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A link over a Netty channel. Counters may be written from all threads; the rest happens on the channel's event loop. */
final class NettyLink implements Link {

    private static final Logger LOG = LoggerFactory.getLogger(NettyLink.class);

    /** Cells of one link that the forwarding plane has not dealt with before reading stops, and where it starts again. */
    static final int CELLS_HIGH = 256;

    static final int CELLS_LOW = 64;
    /** Cell bytes on their way to the socket: above the first no more are asked for, below the second again. */
    private static final long CELL_BYTES_HIGH = 512 * 1024;

    private static final long CELL_BYTES_LOW = 256 * 1024;

    /**
     * A link that leaves this machine or carries fares has at most one batch on its way to the socket, and this much unsent in
     * the socket. A batch fits in, so a relay writes it with one system call and is not woken for a remainder.
     */
    private static final int UNSENT_BYTES = 64 * 1024;

    /** A link that is so far behind the bandwidth cap drops what can be asked for again. */
    private static final long MOST_DEBT_MILLIS = 10_000;

    /** An older round trip is measured again when the operator looks at it. */
    private static final long CURRENT_MILLIS = 10_000;

    /** This flag in RESTS says that the sender pays for its bytes. */
    private static final byte METERED = 1;

    private final LinkNode node;
    private final KeepAlive keepAlive;
    private final RateProbe probe = new RateProbe();
    private final SocketRoom room;
    private final CongestionControl congestion;
    private final GatewayLimits limits;
    private final Channel channel;
    private final NodeId peer;
    private final LinkClaim claim;
    private final boolean inbound;
    private final boolean punched;
    private final Optional<Carrier> carrier;
    private final long silenceMillis;
    private final PeerClock clock;
    private final long sinceMillis;
    private final String remoteAddress;
    private final List<String> endpoints;
    private final byte[] secret;
    private final long establishedAtMillis;
    private final AtomicLong bytesIn = new AtomicLong();
    private final AtomicLong bytesOut = new AtomicLong();
    private final AtomicLong queued = new AtomicLong();
    private final AtomicLong queuedCells = new AtomicLong();
    private final AtomicLong writtenAtMillis = new AtomicLong();
    private final AtomicInteger cellsWaiting = new AtomicInteger();
    private final AtomicBoolean awaitsRoom = new AtomicBoolean();
    private volatile boolean up = true;
    private volatile @Nullable LinkEnd reason;
    private volatile Goodbye goodbye = Goodbye.OTHER;
    private final RoundTrip roundTrip = new RoundTrip();
    private volatile boolean used;
    private volatile boolean capped;
    private volatile boolean shortQueue;
    private volatile long bestBytesPerSecond;
    private boolean pausedForCells;
    private boolean pausedForRate;
    private long pingNonce;
    private long pingSentNanos;
    private long measuredAtMillis;
    private CompletableFuture<Void> roundTripKnown = CompletableFuture.completedFuture(null);
    private volatile @Nullable RateCheck rateCheck;
    private long lastIn;
    private long lastOut;
    private long lastTickMillis;

    NettyLink(
            LinkNode node,
            Channel channel,
            NodeId peer,
            LinkClaim claim,
            Opening opening,
            String remoteAddress,
            List<String> endpoints,
            byte[] secret,
            long nowMillis) {
        this.node = node;
        this.limits = node.limits();
        this.channel = channel;
        this.peer = peer;
        this.claim = claim;
        this.inbound = opening.inbound();
        this.punched = opening.punched();
        this.clock = new PeerClock(node);
        this.sinceMillis = nowMillis;
        this.congestion = new CongestionControl(channel, nowMillis);
        this.room = new SocketRoom(
                channel, congestion, node::now, () -> node.listener().writable(this));
        this.carrier = opening.carrier();
        this.silenceMillis =
                Math.max(limits.idleTimeoutMillis(), carrier.isPresent() ? CarrierBudget.SILENCE_MILLIS : 0);
        this.keepAlive = new KeepAlive(limits, silenceMillis, inbound, nowMillis);
        this.remoteAddress = remoteAddress;
        this.endpoints = endpoints;
        this.secret = secret;
        this.establishedAtMillis = node.wallMillis();
        this.lastTickMillis = nowMillis;
        writtenAtMillis.set(nowMillis);
    }

    PeerClock clock() {
        return clock;
    }

    /** Peers without an address could vote as often as they like. */
    private void askTime() {
        if (carrier.isEmpty()) {
            clock.question().ifPresent(this::send);
        }
    }

    /** How a machine's clock is off would show it again at its own address. */
    void tellTime() {
        if (carrier.isEmpty()) {
            send(clock.answer());
        }
    }

    @Override
    public Optional<Carrier> carrier() {
        return carrier;
    }

    /** This machine has slept, or its clock was set: the peer may be long gone. */
    void doubt() {
        clock.forget();
        used = true;
        channel.eventLoop().execute(this::ping);
    }

    Optional<ClockVote> clockVote() {
        return clock.aheadMillis()
                .map(aheadMillis ->
                        new ClockVote(Endpoints.publicNetwork(remoteAddress), !inbound && !punched, aheadMillis));
    }

    Optional<Integer> localPort() {
        return channel.localAddress() instanceof InetSocketAddress local
                ? Optional.of(local.getPort())
                : Optional.empty();
    }

    /** Ends it at once if it ran from one of these addresses. */
    void lose(Set<InetAddress> addresses) {
        if (channel.localAddress() instanceof InetSocketAddress local && addresses.contains(local.getAddress())) {
            noteReason(LinkEnd.ADDRESS_LOST);
            channel.close();
        }
    }

    @Override
    public boolean punched() {
        return punched;
    }

    void keysChanged() {
        channel.pipeline().fireUserEventTriggered(KeyProofHandler.Event.KEYS_CHANGED);
    }

    @Override
    public List<String> realmKeys() {
        return KeyProofHandler.sharedKeys(channel);
    }

    LinkClaim claim() {
        return claim;
    }

    @Override
    public boolean send(Frame frame) {
        int size = FrameBytes.HEAD_BYTES + frame.payload().length;
        if (!up || queued.get() + size > roomFor(frame.layer())) {
            node.refused("outbound-queue-full");
            return false;
        }
        queued.addAndGet(size);
        node.sending().charge(size);
        write(FrameBytes.of(channel.alloc(), frame), size, false);
        return true;
    }

    /** What can be asked for again gives way first: state and gossip, then the other layers, then cells and pings. */
    private long roomFor(int layer) {
        long all = limits.outboundQueueBytes();
        if (layer == Layer.GATEWAY.wireNumber()) {
            return all;
        }
        if (layer == Layer.STATE.wireNumber() || layer == Layer.GOSSIP.wireNumber()) {
            return node.sending().charge(0) > MOST_DEBT_MILLIS ? 0 : all / 2;
        }
        return all / 4 * 3;
    }

    @Override
    public void sendCells(byte[][] cells, int count) {
        if (!up || count == 0) {
            return;
        }
        ByteBuf buffer = channel.alloc().directBuffer(count * (FrameBytes.HEAD_BYTES + Cell.CELL_BYTES));
        for (int i = 0; i < count; i++) {
            if (ShortCells.fits(cells[i])) {
                FrameBytes.appendShortCell(buffer, cells[i]);
            } else {
                FrameBytes.appendCell(buffer, cells[i]);
            }
        }
        int size = buffer.readableBytes();
        used = true;
        queued.addAndGet(size);
        queuedCells.addAndGet(size);
        holdCells(node.sending().charge(size));
        write(buffer, size, true);
    }

    /** They wait in the forwarding plane, which lets quiet circuits go first. */
    private void holdCells(long millis) {
        if (millis > 0) {
            capped = true;
            channel.eventLoop()
                    .schedule(
                            () -> {
                                capped = false;
                                node.listener().writable(this);
                            },
                            millis,
                            TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public byte[] secret() {
        return secret.clone();
    }

    @Override
    public boolean wantsCells() {
        if (hasRoomForCells()) {
            return !capped;
        }
        // The second look finds a write that has ended on another thread before the flag was set.
        awaitsRoom.set(true);
        return !capped && hasRoomForCells();
    }

    private boolean hasRoomForCells() {
        return queuedCells.get() < (shortQueue ? 1 : CELL_BYTES_HIGH) && maxCells() > 0;
    }

    @Override
    public int maxCells() {
        return shortQueue ? room.cells() : Integer.MAX_VALUE;
    }

    @Override
    public void keepQueueShort() {
        shortQueue = true;
        NativeSockets.limitUnsent(channel, UNSENT_BYTES);
    }

    private ChannelFuture write(ByteBuf buffer, int size, boolean cells) {
        return channel.writeAndFlush(buffer).addListener(done -> {
            queued.addAndGet(-size);
            if (done.isSuccess()) {
                bytesOut.addAndGet(size);
                long now = node.now();
                writtenAtMillis.set(now);
                congestion.written(size, queued.get() > 0, now);
            }
            if (cells) {
                if (shortQueue) {
                    room.written();
                }
                long left = queuedCells.addAndGet(-size);
                if (left <= (shortQueue ? 0 : CELL_BYTES_LOW) && awaitsRoom.compareAndSet(true, false)) {
                    node.listener().writable(this);
                }
            }
        });
    }

    void countIn(int size) {
        bytesIn.addAndGet(size);
    }

    void cellsArrived(int count) {
        used = true;
        if (cellsWaiting.addAndGet(count) >= CELLS_HIGH && !pausedForCells) {
            pausedForCells = true;
            readIfFree();
            // The other side may have dealt with them all between the count and the pause.
            resumeIfLow();
        }
    }

    @Override
    public void cellsTaken(int count) {
        int before = cellsWaiting.getAndAdd(-count);
        if (before > CELLS_LOW && before - count <= CELLS_LOW) {
            channel.eventLoop().execute(this::resumeIfLow);
        }
    }

    private void resumeIfLow() {
        if (pausedForCells && cellsWaiting.get() <= CELLS_LOW) {
            pausedForCells = false;
            readIfFree();
        }
    }

    void pauseReading(long millis) {
        if (!pausedForRate) {
            pausedForRate = true;

            readIfFree();
            channel.eventLoop()
                    .schedule(
                            () -> {
                                pausedForRate = false;
                                readIfFree();
                            },
                            Math.min(millis, MOST_DEBT_MILLIS),
                            TimeUnit.MILLISECONDS);
        }
    }

    private void readIfFree() {
        channel.config().setAutoRead(!pausedForCells && !pausedForRate);
    }

    boolean isProbeDue() {
        return leavesMachine()
                && node.now() - sinceMillis >= RateProbe.MIN_LINK_AGE_MILLIS
                && probe.isDue(node.now())
                && node.probes().mayAsk(node.now());
    }

    void askForProbe() {
        channel.eventLoop().execute(() -> {
            if (!isCheckingRate()) {
                rateCheck = null;
                send(probe.ask(node.now()));
            }
        });
    }

    private boolean isCheckingRate() {
        RateCheck check = rateCheck;
        return check != null && check.isRecent(node.now());
    }

    CompletableFuture<Integer> measureRate() {
        CompletableFuture<Integer> rate = new CompletableFuture<>();
        channel.eventLoop().execute(() -> {
            if (probe.isArriving()) {
                // The peer sends no second burst soon after this node's own probe, so that probe gives the result.
                channel.eventLoop()
                        .schedule(
                                () -> rate.complete(probe.recentPeerRate(node.now())),
                                RateCheck.MAX_MILLIS,
                                TimeUnit.MILLISECONDS);
            } else if (probe.recentPeerRate(node.now()) > 0) {
                rate.complete(probe.peerRate());
            } else if (leavesMachine() && node.probes().isOpen() && !isCheckingRate()) {
                RateCheck check = new RateCheck(rate, node.now());
                rateCheck = check;
                check.begin(channel.eventLoop(), roundTrip.micros() / 1_000, this::send);
            } else {
                rate.complete(0);
            }
        });
        return rate;
    }

    void probeArrived(byte[] payload) {
        RateCheck check = rateCheck;
        if (check != null) {
            check.arrived(payload, node.now());
            return;
        }
        probe.arrived(payload, node.now()).ifPresent(report -> {
            node.probes().received(node.now());
            send(report);
            LOG.debug("{} sends {} bytes a second", remoteAddress, probe.peerRate());
        });
    }

    /** Anybody can open a link, and could talk this node down. */
    void probeReported(byte[] payload) {
        if (!inbound) {
            probe.reported(payload);
        }
    }

    void serveProbe() {
        if (leavesMachine()
                && (probe.serve(node.probes(), node.now())
                        || (keepAlive.isWatched() && probe.serveMember(node.probes(), node.now())))) {
            continueBurst();
        }
    }

    /** Frame by frame, so that cells pass between them. */
    private void continueBurst() {
        probe.nextOfBurst(node.now()).ifPresent(frame -> {
            ByteBuf bytes = FrameBytes.of(channel.alloc(), frame);
            queued.addAndGet(bytes.readableBytes());
            write(bytes, bytes.readableBytes(), false)
                    .addListener(_ -> channel.eventLoop().execute(this::continueBurst));
        });
    }

    private boolean leavesMachine() {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                && carrier.isEmpty()
                && !remote.getAddress().isLoopbackAddress();
    }

    @Override
    public boolean lacksBbr() {
        return congestion.lacksBbr();
    }

    void startPinging(LongSupplier heardAtMillis) {
        if (leavesMachine()) {
            // Only now: a route's own congestion control replaces one that is set before the connection stands.
            congestion.start();
            keepQueueShort();
        }
        boolean metered = node.settings().metered();
        if (metered) {
            keepAlive.meter();
        }
        // Without this frame, a node of release 0.6.0 would ping every few seconds and send no short cells.
        send(new Frame(Layer.GATEWAY, LinkMessage.RESTS.wireNumber(), metered ? new byte[] {METERED} : new byte[0]));
        askTime();
        ping();
        channel.eventLoop().schedule(() -> tick(heardAtMillis), limits.pingIntervalMillis(), TimeUnit.MILLISECONDS);
    }

    void peerRests(byte[] flags) {
        if (flags.length > 0 && (flags[0] & METERED) != 0) {
            keepAlive.meter();
        }
    }

    private void tick(LongSupplier heardAtMillis) {
        if (!up || !channel.isActive()) {
            return;
        }
        long now = node.now();
        boolean reads = channel.config().isAutoRead();
        KeepAlive.Due due = keepAlive.look(reads, used, reads ? heardAtMillis.getAsLong() : now, now);
        used = false;
        boolean silent = due == KeepAlive.Due.CLOSE;
        // A socket takes bytes in steps of up to 64 KiB, and one of four links on 64 kbit/s needs 33 s for a step.
        boolean stuck = queued.get() > 0 && now - writtenAtMillis.get() > silenceMillis * (leavesMachine() ? 4 : 1);
        if (silent || stuck) {
            LinkEnd why = silent ? LinkEnd.IDLE_TIMEOUT : LinkEnd.SLOW_PEER;
            node.refused(why.code());
            noteReason(why);
            channel.close();
            return;
        }
        if (queued.get() == 0) {
            writtenAtMillis.set(now);
        }
        measure(now);
        askTime();
        if (due == KeepAlive.Due.PING || (roundTrip.wantsSample() && pingSentNanos == 0)) {
            ping();
        }
        channel.eventLoop().schedule(() -> tick(heardAtMillis), limits.pingIntervalMillis(), TimeUnit.MILLISECONDS);
    }

    private void measure(long nowMillis) {
        long elapsed = Math.max(1, nowMillis - lastTickMillis);
        long in = bytesIn.get();
        long out = bytesOut.get();
        long best = Math.max(in - lastIn, out - lastOut) * 1000 / elapsed;
        bestBytesPerSecond = Math.max(best, bestBytesPerSecond / 10 * 9);
        lastIn = in;
        lastOut = out;
        lastTickMillis = nowMillis;
    }

    private void ping() {
        roundTripKnown = roundTripKnown.isDone() ? new CompletableFuture<>() : roundTripKnown;
        pingNonce++;
        pingSentNanos = System.nanoTime();
        send(new Frame(
                Layer.GATEWAY,
                LinkMessage.PING.wireNumber(),
                new ByteWriter(8).i64(pingNonce).toArray()));
    }

    void pong(long nonce) {
        if (nonce == pingNonce && pingSentNanos != 0) {
            roundTrip.measured((System.nanoTime() - pingSentNanos) / 1000);
            pingSentNanos = 0;
            measuredAtMillis = node.now();
            if (roundTrip.isInDoubt()) {
                ping();
            } else {
                roundTripKnown.complete(null);
            }
        }
    }

    /** Completes once the round trip is current. It never does if the peer stays silent. */
    CompletableFuture<Void> refreshRoundTrip() {
        return CompletableFuture.supplyAsync(this::pingUnlessCurrent, channel.eventLoop())
                .thenCompose(known -> known);
    }

    private CompletableFuture<Void> pingUnlessCurrent() {
        if (pingSentNanos == 0 && node.now() - measuredAtMillis >= CURRENT_MILLIS) {
            ping();
        }
        return roundTripKnown;
    }

    void noteReason(LinkEnd why) {
        if (reason == null) {
            reason = why;
        }
    }

    LinkEnd reasonOr(LinkEnd otherwise) {
        return Objects.requireNonNullElse(reason, otherwise);
    }

    void markDown() {
        up = false;
    }

    @Override
    public void watch() {
        channel.eventLoop().execute(keepAlive::watch);
    }

    @Override
    public Goodbye goodbye() {
        return goodbye;
    }

    void peerSaid(Goodbye why) {
        goodbye = why;
    }

    void channelClose() {
        channel.close();
    }

    @Override
    public void close(LinkEnd why) {
        close(why, Goodbye.of(why));
    }

    void close(LinkEnd why, Goodbye told) {
        noteReason(why);
        Frame last = new Frame(Layer.GATEWAY, LinkMessage.GOODBYE.wireNumber(), told.encode());
        ByteBuf bytes = FrameBytes.of(channel.alloc(), last);
        channel.writeAndFlush(bytes).addListener(done -> {
            // The traffic limit ends busy links. Closing a socket with unread data would reset it and lose the goodbye,
            // so the peer closes.
            if (why != LinkEnd.TRAFFIC_LIMIT) {
                channel.close();
            }
        });
        // A peer that reads nothing must not keep the socket.
        channel.eventLoop().schedule(() -> channel.close(), 2, TimeUnit.SECONDS);
    }

    @Override
    public NodeId peer() {
        return peer;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public boolean inbound() {
        return inbound;
    }

    @Override
    public boolean postQuantum() {
        return node.settings().postQuantumRequired();
    }

    @Override
    public long establishedAtMillis() {
        return establishedAtMillis;
    }

    @Override
    public List<String> endpoints() {
        return endpoints;
    }

    @Override
    public LinkFigures figures() {
        // The layers sign and publish both figures, and those of several neighbours would place a hidden node on the
        // map.
        return carrier.isPresent()
                ? new LinkFigures(0, bytesIn.get(), bytesOut.get(), 0, 0, 0)
                : new LinkFigures(
                        roundTrip.micros(),
                        bytesIn.get(),
                        bytesOut.get(),
                        bestBytesPerSecond,
                        probe.peerRate(),
                        probe.ownRate());
    }

    @Override
    public long queuedBytes() {
        return queued.get();
    }

    @Override
    public boolean isUp() {
        return up && channel.isActive();
    }

    @Override
    public String toString() {
        return "Link[" + peer + (inbound ? ", in]" : ", out]");
    }
}
