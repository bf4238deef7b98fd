package org.nonos.mesh.gateway.stream;

import org.nonos.mesh.onion.cell.EndReason;

/** What one end of a bonded stream wants done, in order. */
public sealed interface BondEffect {

    /** Not to be changed: it may have to go again. Answer with LegSent. */
    record ToLeg(int leg, byte[] message, int bytes) implements BondEffect {}

    /** To the local program, in order; answer with Taken. */
    record Deliver(Slice bytes) implements BondEffect {}

    /** The other program sends no more. */
    record DeliverEnd() implements BondEffect {}

    /** Bring another leg. Answer with LegUp or LegRefused. */
    record OpenLeg() implements BondEffect {}

    /** Likewise, through the usual guard but on another path for each {@code trial}, from 1. */
    record TryPath(int trial) implements BondEffect {}

    /** The leg has carried more than the one that it was compared with. */
    record PreferPath(int leg) implements BondEffect {}

    /** Send what it was given, and then end this end's direction. */
    record CloseLeg(int leg) implements BondEffect {}

    record DropLeg(int leg) implements BondEffect {}

    /**
     * Nothing more will happen.
     *
     * @param reason DONE when both directions came to their end
     * @param sentence for the operator; empty for an ordinary end
     */
    record Over(EndReason reason, String sentence) implements BondEffect {}
}
