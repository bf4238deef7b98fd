package org.nonos.mesh.apps.sharing.service.zone;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.service.link.Links;

/** Whether the linked nodes confirm this node's time of day. */
record PeerClocks(Links links, RingSource rings, LongSupplier clock) implements BooleanSupplier {
    @Override
    public boolean getAsBoolean() {
        List<ClockVote> votes = links.clockVotes();
        if (votes.isEmpty()) {
            // Links over an overlay exchange no time, but routing knows a peer only while its record is current.
            return links.all().stream().anyMatch(link -> rings.get().knows(link.peer()));
        }
        long correctionMillis = clock.getAsLong() - System.currentTimeMillis();
        return 2
                        * votes.stream()
                                .filter(it -> Math.abs(it.machineAheadMillis() - correctionMillis) < Intervals.HOUR)
                                .count()
                >= votes.size();
    }
}
