package org.nonos.mesh.kit.ring;

import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.trust.RingsView;
import org.nonos.mesh.proof.triptych.RingTable;

/** @deprecated the earlier name of {@link RingSubscription} */
@Deprecated
public final class RingLine {

    private final RingSubscription subscription;

    public RingLine(RingTable table, MemberProofs members) {
        this.subscription = new RingSubscription(table, members);
    }

    public static Watch<RingsView> watch(LocalChannels channels, RingTable table, MemberProofs members) {
        return RingSubscription.watch(channels, table, members);
    }

    public static Watch<RingsView> watch(
            LocalChannels channels, RingTable table, MemberProofs members, Runnable changed) {
        return RingSubscription.watch(channels, table, members, changed);
    }

    public void accept(RingsView view) {
        subscription.accept(view);
    }
}
