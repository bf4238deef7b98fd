package org.nonos.mesh.gateway.forwarding;

import java.util.Arrays;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.core.Clocks;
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

    private final Circuits circuits;
    private final ProofCycles cycles;
    private final boolean pads;
    private long anchorCycle = Long.MIN_VALUE / 2;
    private byte[] anchor = new byte[32];
    /** The clock's cycle when the links were last looked at. */
    private long seenCycle;

    LinkUpkeep(Circuits circuits, ProofCycles cycles, boolean pads) {
        this.circuits = circuits;
        this.cycles = cycles;
        this.pads = pads;
    }

    /** Starts the padding of a new link, and tells the peer of bounds that are not the usual ones. */
    void begin(PlaneLink link) {
        int low = pads ? circuits.limits.linkPaddingLowMillis() : 0;
        int high = pads ? circuits.limits.linkPaddingHighMillis() : 0;
        pad(link, low, high);
        if (low != GatewayLimits.PADDING_LOW_MILLIS || high != GatewayLimits.PADDING_HIGH_MILLIS) {
            circuits.control(link, ControlBody.linkPaddingCell(new ControlBody.LinkPadding(low, high)));
        }
    }

    private void pad(PlaneLink link, int lowMillis, int highMillis) {
        if (pads) {
            link.padding.agree(lowMillis, highMillis);
            circuits.wake(link);
        }
    }

    void closed(long cycle, byte[] closedAnchor) {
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
                    pad(link, wish.lowMillis(), wish.highMillis());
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
        if (link.padding.due(circuits.nowMillis)) {
            byte[] cell = circuits.blank(CellCommand.PADDING);
            Arrays.fill(cell, Cell.HEAD_BYTES, Cell.CELL_BYTES, (byte) 0);
            circuits.control(link, cell);
            circuits.counts.paddingSent++;
        }
    }

    private void setAlarm(PlaneLink link) {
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
