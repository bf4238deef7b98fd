package org.nonos.mesh.gateway.forwarding;

import java.util.Arrays;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What links do as time passes: new circuit ids in each proof cycle, and padding.
 *
 * <p>A link with neither circuits nor padding rests: it only answers its peer, and catches up with its next circuit. A padded
 * link never rests, for an observer would see at the start of each cycle whether it has circuits.
 */
final class LinkUpkeep {
    /** An anchor older than so many cycles proves nothing any more. */
    private static final long FRESH_CYCLES = 2;

    /** Padding is asked for no oftener than so. */
    private static final int LEAST_PADDING_MILLIS = 1_000;

    /** This end wants no padding, but accepts that of its peer. */
    static final ControlBody.LinkPadding NO_NEED = new ControlBody.LinkPadding(65_535, 65_535);

    private static final ControlBody.LinkPadding NEVER = new ControlBody.LinkPadding(0, 0);

    // The last byte of a PADDING cell. With zero there, the cell travels as a few bytes.
    private static final byte FILLER = 0;
    private static final byte COVER = 1;
    private static final byte COVER_ANSWER = 2;

    /** One for each hop of a circuit. */
    private static final int COVER_CELLS = 3;

    private final Circuits circuits;
    private final GuardLink guard;
    private final ProofCycles cycles;
    private final PaddingWish padding;
    private long anchorCycle = Long.MIN_VALUE / 2;
    private byte[] anchor = new byte[32];
    /** The clock's cycle when the links were last looked at. */
    private long seenCycle;

    LinkUpkeep(Circuits circuits, ProofCycles cycles, PaddingWish padding) {
        this.circuits = circuits;
        this.cycles = cycles;
        this.padding = padding;
        this.guard = new GuardLink(circuits, cycles.lengthMillis());
    }

    /** Tells the peer what padding this end wants. */
    void begin(PlaneLink link) {
        circuits.control(link, ControlBody.linkPaddingCell(ownWish(link)));
        agree(link);
    }

    void ownCircuitBegins(NodeId firstHop) {
        PlaneLink link = circuits.links.get(firstHop);
        if (padding == PaddingWish.WANTED && link != null) {
            guard.circuitBegins(link).forEach(this::begin);
        }
    }

    private ControlBody.LinkPadding ownWish(PlaneLink link) {
        return guard.is(link)
                ? new ControlBody.LinkPadding(
                        circuits.limits.linkPaddingLowMillis(), circuits.limits.linkPaddingHighMillis())
                : padding == PaddingWish.REFUSED ? NEVER : NO_NEED;
    }

    /** Padded if one end wants it and neither refuses. */
    private void agree(PlaneLink link) {
        ControlBody.LinkPadding wish =
                padding != PaddingWish.REFUSED && !link.peersWish.equals(NO_NEED) ? link.peersWish : ownWish(link);
        ControlBody.LinkPadding agreed = wish.equals(NO_NEED) ? NEVER : wish;
        link.padding.agree(agreed.lowMillis(), agreed.highMillis());
        if (link.padding.isOn()) {
            circuits.wake(link);
        }
    }

    void closed(long cycle, byte[] closedAnchor) {
        // Repetitions too: routing may have started since.
        circuits.emit(new ForwardingEffect.AnchorClosed(cycle, closedAnchor));
        if (closedAnchor.length == anchor.length && cycle > anchorCycle) {
            anchorCycle = cycle;
            anchor = closedAnchor.clone();
        }
    }

    /** What this node can show for the cycle: zeros when its last proof is too old. */
    byte[] anchorFor(long cycle) {
        return cycle - anchorCycle <= FRESH_CYCLES ? anchor : new byte[anchor.length];
    }

    void cycle(PlaneLink link, byte[] cell) {
        switch (ControlBody.linkCycle(cell)) {
            case Decoded.Refused<ControlBody.LinkCycle>(String code, String ignored) -> circuits.blame(link.peer, code);
            case Decoded.Ok<ControlBody.LinkCycle>(ControlBody.LinkCycle step) -> {
                boolean fits = step.switches()
                        ? link.circuits.switchReceiving(step.cycle())
                        : link.cycle.hear(step.cycle(), step.anchor(), circuits.nowMillis);
                if (!fits) {
                    circuits.blame(link.peer, "link-cycle-unexpected");
                    // The two ends would never again mean the same circuit by an id.
                    circuits.emit(new ForwardingEffect.CloseLink(link.peer, LinkEnd.LINK_CYCLE_UNEXPECTED));
                    return;
                }
                advance(link, link.cycle.heardCycle());
                setAlarm(link);
            }
        }
    }

    /** Tells this end's anchor of the cycle where that is new, and moves on where both ends have told theirs. */
    private void advance(PlaneLink link, long cycle) {
        if (link.circuits.awaitsSwitch()) {
            return;
        }
        if (link.cycle.mayTell(cycle)) {
            byte[] own = anchorFor(cycle);
            link.cycle.tell(cycle, own, circuits.nowMillis);
            circuits.control(link, ControlBody.linkCycleCell(new ControlBody.LinkCycle(false, cycle, own)));
        }
        if (link.cycle.agreed()) {
            LinkCycle to = link.cycle;
            to.change();
            circuits.counts.linkCycles++;
            circuits.counts.unprovenCycles += to.proven() ? 0 : 1;
            for (CircuitPort port : link.circuits.prepare(to.cycle(), to.ownAnchor(), to.peerAnchor())) {
                circuits.close(port.circuit, DestroyReason.UNSPECIFIED, CircuitEnd.CIRCUIT_ID_IN_USE, null);
            }
            byte[] nothing = new byte[anchor.length];
            circuits.control(link, ControlBody.linkCycleCell(new ControlBody.LinkCycle(true, to.cycle(), nothing)));
            link.circuits.switchSending();
        }
    }

    void padding(PlaneLink link, byte[] cell) {
        switch (ControlBody.linkPadding(cell)) {
            case Decoded.Refused<ControlBody.LinkPadding>(String code, String ignored) ->
                circuits.blame(link.peer, code);
            case Decoded.Ok<ControlBody.LinkPadding>(ControlBody.LinkPadding wish) -> {
                if (wish.highMillis() != 0 && wish.lowMillis() < LEAST_PADDING_MILLIS) {
                    circuits.refused("link-padding-too-often");
                } else {
                    link.peersWish = wish;
                    agree(link);
                }
            }
        }
    }

    void tick() {
        if (circuits.awakeLinks == 0) {
            return;
        }
        long cycle = cycles.cycleAt(circuits.wallMillis);
        if (!circuits.linkAlarm.rings(circuits.nowMillis) && cycle == seenCycle) {
            return;
        }
        seenCycle = cycle;
        for (PlaneLink link : circuits.links.values()) {
            if (link.circuits.size() == 0 && !link.padding.isOn()) {
                circuits.rest(link);
            } else if (link.awake) {
                advance(link, dueCycle(link));
                fill(link);
                setAlarm(link);
            }
        }
    }

    private long dueCycle(PlaneLink link) {
        return link.cycle.due(cycles.cycleAt(circuits.wallMillis), circuits.nowMillis, cycles.lengthMillis());
    }

    private void fill(PlaneLink link) {
        if (guard.isDueCover(link)) {
            for (int i = 0; i < COVER_CELLS; i++) {
                pad(link, COVER);
            }
        } else if (link.padding.due(circuits.nowMillis)) {
            pad(link, FILLER);
        }
    }

    void padded(PlaneLink link, byte[] cell) {
        circuits.counts.paddingHeard++;
        if (cell[Cell.CELL_BYTES - 1] == COVER && link.padding.isOn()) {
            pad(link, COVER_ANSWER);
        }
    }

    private void pad(PlaneLink link, byte kind) {
        byte[] cell = circuits.blank(CellCommand.PADDING);
        Arrays.fill(cell, Cell.HEAD_BYTES, Cell.CELL_BYTES, (byte) 0);
        cell[Cell.CELL_BYTES - 1] = kind;
        circuits.control(link, cell);
        circuits.counts.paddingSent++;
    }

    private void setAlarm(PlaneLink link) {
        circuits.linkAlarm.at(guard.coverAtMillis(link));
        circuits.linkAlarm.at(link.padding.dueAtMillis());
        if (link.awake && !link.circuits.awaitsSwitch()) {
            boolean behind = link.cycle.mayTell(dueCycle(link));
            circuits.linkAlarm.at(behind ? circuits.nowMillis : link.cycle.overdueAtMillis(cycles.lengthMillis()));
        }
    }

    long idleMillis(Clocks clocks) {
        if (circuits.awakeLinks == 0) {
            return Long.MAX_VALUE;
        }
        long toNextCycle =
                cycles.cycleAt(clocks.wallMillis()) == seenCycle ? cycles.millisToNext(clocks.wallMillis()) : 0;
        return Math.min(toNextCycle, circuits.linkAlarm.leftMillis(clocks.steadyMillis()));
    }
}
