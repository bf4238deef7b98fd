package org.nonos.mesh.gateway.forwarding;

import java.util.random.RandomGenerator;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;

/**
 * The forwarding plane: moves cells between links, ends circuits, and carries streams over those that start or end
 * here. Routing decides which circuits there are and brings their keys; a relayed cell asks nobody.
 *
 * <p>The shape is tor-spec §5's, with cells of 4,096 bytes. Here is only which side an input is for. Cells do not come
 * out as effects but wait in the plane until {@link #pump} hands them to links that want them.
 */
public final class ForwardingCore implements LayerCore<ForwardingInput, ForwardingEffect> {

    /** Stands for "until the next input", and can be added to a time. */
    private static final long MOST_IDLE_MILLIS = 86_400_000;

    /** Cells of one write to a link: with their frames they fit four TLS records. */
    public static final int BATCH_CELLS = 15;

    private final Circuits circuits;
    private final CircuitStreams streams;
    private final OriginSide origins;
    private final RelaySide relays;
    private final LinkSide links;
    private final LinkUpkeep upkeep;
    private final FareSide fares;
    private final MemoryGuard memory;
    private final byte[][] batch = new byte[BATCH_CELLS][];

    /** @param pads whether idle links are padded; if not, peers are asked not to pad either */
    public ForwardingCore(
            NodeId self,
            GatewayLimits limits,
            boolean pads,
            RelayCryptography cryptography,
            ProofCycles cycles,
            CellArena arena,
            RandomGenerator random) {
        this(self, limits, pads ? PaddingWish.WANTED : PaddingWish.REFUSED, cryptography, cycles, arena, random);
    }

    /**
     * @param arena buffers of cells that come in are of it
     * @param random secure in production
     */
    public ForwardingCore(
            NodeId self,
            GatewayLimits limits,
            PaddingWish padding,
            RelayCryptography cryptography,
            ProofCycles cycles,
            CellArena arena,
            RandomGenerator random) {
        this.circuits = new Circuits(limits, arena, random);
        this.streams = new CircuitStreams(circuits);
        HopCycles hopCycles = new HopCycles(circuits, cryptography, cycles);
        this.fares = new FareSide(circuits, cycles);
        this.origins = new OriginSide(circuits, streams, hopCycles, fares.origins, cryptography);
        this.relays = new RelaySide(self, circuits, streams, hopCycles, cryptography);
        this.upkeep = new LinkUpkeep(circuits, cycles, padding);
        this.links = new LinkSide(circuits, origins, relays, upkeep, fares);
        this.memory = new MemoryGuard(circuits);
        hopCycles.anchors(() -> upkeep.anchorFor(cycles.cycleAt(circuits.wallMillis)));
    }

    /** The time of day is for the numbers of proof cycles only. */
    @Override
    public void step(ForwardingInput input, Clocks clocks, Effects<ForwardingEffect> out) {
        circuits.begin(clocks, out);
        switch (input) {
            case ForwardingInput.CellIn(NodeId peer, byte[] cell) -> links.cell(peer, cell);
            case ForwardingInput.StreamSend piece -> streams.send(piece);
            case ForwardingInput.StreamTaken(long stream, int pieces) -> streams.taken(stream, pieces);
            case ForwardingInput.StreamFinish(long stream, EndReason reason) -> streams.finish(stream, reason);
            case ForwardingInput.OpenStream open -> streams.open(open);
            case ForwardingInput.LinkUp(NodeId peer, boolean weOpened, byte[] secret) ->
                links.up(peer, weOpened, secret);
            case ForwardingInput.LinkWritable(NodeId peer) -> links.writable(peer);
            case ForwardingInput.LinkTrickles(NodeId peer) -> circuits.line.trickles(peer);
            case ForwardingInput.LinkDown(NodeId peer) -> links.down(peer);
            case ForwardingInput.CycleClosed(long cycle, byte[] anchor) -> upkeep.closed(cycle, anchor);
            case ForwardingInput.RoutingAttached() -> {
                origins.routingGone();
                relays.routingGone();
                relays.routing(true);
            }
            case ForwardingInput.RoutingDetached() -> relays.routing(false);
            case ForwardingInput.RoutingFailed(boolean failed) -> relays.routingFailed(failed);
            case ForwardingInput.CreateOrigin create -> {
                upkeep.ownCircuitBegins(create.firstHop());
                origins.create(create);
            }
            case ForwardingInput.ExtendOrigin extend -> origins.extend(extend);
            case ForwardingInput.DialOrigin(long handle, NodeId next) ->
                origins.askLastHop(handle, new RelayMessage.Dial(next));
            case ForwardingInput.PeerRecord(NodeId peer, byte[] record) -> relays.recordCame(peer, record);
            case ForwardingInput.InstallHop(long handle, byte[] keys) -> origins.installHop(handle, keys);
            case ForwardingInput.OriginReady ready -> origins.ready(ready);
            case ForwardingInput.DestroyOrigin(long handle, String reason) -> origins.destroy(handle, reason);
            case ForwardingInput.InstallRelay install -> relays.install(install);
            case ForwardingInput.RefuseRelay(long request, String ignored) -> relays.refuse(request);
            case ForwardingInput.RefuseLink(NodeId peer) -> relays.linkRefused(peer);
            case ForwardingInput.ExpectBriefLink(NodeId peer) -> relays.expectBriefLink(peer);
            case ForwardingInput.Relaying(boolean allowed) -> relays.allowRelaying(allowed);
            case ForwardingInput.Drain() -> relays.drain();
            case ForwardingInput.Stance(FeeStance stance) -> fares.links.stance(stance);
            case ForwardingInput.Credit(CreditLimit limit) -> fares.links.limit(limit);
            case ForwardingInput.Tick() -> tick();
        }
        memory.check();
    }

    /** A cell from a peer, as {@link ForwardingInput.CellIn}, without an object around it: one that passes makes none. */
    public void cell(NodeId peer, byte[] cell, Clocks clocks, Effects<ForwardingEffect> out) {
        circuits.begin(clocks, out);
        links.cell(peer, cell);
        memory.check();
    }

    private void tick() {
        upkeep.tick();
        fares.links.tick();
        if (circuits.circuitAlarm.rings(circuits.nowMillis)) {
            relays.tick();
            origins.tick();
        }
        if (circuits.useAlarm.rings(circuits.nowMillis)) {
            origins.reportUse();
        }
    }

    @Override
    public long idleMillis(Clocks clocks) {
        long nowMillis = clocks.steadyMillis();
        long ofCircuits =
                Math.min(circuits.circuitAlarm.leftMillis(nowMillis), circuits.useAlarm.leftMillis(nowMillis));
        long ofLinks = Math.min(circuits.fareAlarm.leftMillis(nowMillis), upkeep.idleMillis(clocks));
        return Math.min(MOST_IDLE_MILLIS, Math.min(ofCircuits, ofLinks));
    }

    /** Hands out what waits, to links that want it. Answers how many cells went. */
    public int pump(CellOutlet outlet) {
        int sent = 0;
        for (int i = 0; i < circuits.touched.size(); i++) {
            PlaneLink link = circuits.touched.get(i);
            link.touched = false;
            while (!link.queue.isEmpty() && outlet.wantsCells(link.peer)) {
                int count = link.queue.take(
                        batch, Math.clamp(outlet.maxCells(link.peer), 1, BATCH_CELLS), circuits.nowMillis);
                outlet.send(link.peer, batch, count);
                for (int at = 0; at < count; at++) {
                    circuits.arena.give(batch[at]);
                }
                link.padding.active(circuits.nowMillis);
                sent += count;
            }
        }
        circuits.touched.clear();
        return sent;
    }

    public Figures figures() {
        return new Figures(
                circuits.origins.size(),
                circuits.relayed.size(),
                circuits.streams.size(),
                (long) circuits.memory.cells() * Cell.CELL_BYTES + controlBytes(),
                circuits.counts.paddingSent,
                circuits.counts.paddingHeard,
                circuits.counts.linkCycles,
                circuits.counts.unprovenCycles,
                circuits.counts.hopCycles,
                circuits.counts.hopRenewals,
                circuits.counts.shedCircuits,
                circuits.counts.ownCells * Cell.CELL_BYTES,
                circuits.counts.relayedCells * Cell.CELL_BYTES,
                circuits.counts.servedCells * Cell.CELL_BYTES);
    }

    private long controlBytes() {
        long sum = 0;
        for (PlaneLink link : circuits.links.values()) {
            sum += link.queue.controlBytes();
        }
        return sum;
    }

    /**
     * What the plane has and has done since it began.
     *
     * @param waitingBytes of cells in this node
     * @param unprovenCycles changes of a link's ids without a fresh proof at one of its ends
     * @param shedCircuits closed to free memory
     * @param ownBytes in and out, of circuits that begin here; the next two, of those that pass and that end here
     */
    public record Figures(
            int originCircuits,
            int relayedCircuits,
            int streams,
            long waitingBytes,
            long paddingSent,
            long paddingHeard,
            long linkCycles,
            long unprovenCycles,
            long hopCycles,
            long hopRenewals,
            long shedCircuits,
            long ownBytes,
            long relayedBytes,
            long servedBytes) {

        public static final Figures NONE = new Figures(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    public int originCircuits() {
        return circuits.origins.size();
    }

    public int relayedCircuits() {
        return circuits.relayed.size();
    }

    /**
     * Returns whether a circuit of another node passes through this node, or uses the given stream service here, and has carried a cell within the
     * last {@code quietMillis}.
     */
    public boolean isRelaying(String service, long quietMillis) {
        return relays.isRelaying(service, quietMillis);
    }

    public int openStreams() {
        return circuits.streams.size();
    }

    /** Circuits on the link to a peer. */
    public int circuitsOn(NodeId peer) {
        PlaneLink link = circuits.links.get(peer);
        return link == null ? 0 : link.circuits.size();
    }
}
