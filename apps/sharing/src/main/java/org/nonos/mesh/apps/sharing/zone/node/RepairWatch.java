package org.nonos.mesh.apps.sharing.zone.node;

import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Repairs;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Announces {@link Repairs}. An outage has ended when this node has a link again, or when a directory appears among few others. In a
 * large mesh some directory appears all the time, so there the directories must grow by a quarter.
 */
public final class RepairWatch {

    private static final int FEW_DIRECTORIES = 32;
    private static final long LOOK_MILLIS = 2 * Intervals.SECOND;
    private static final long LARGE_MESH_LOOK_MILLIS = 10 * Intervals.SECOND;

    /** The nodes of a site return one by one, and count as one repair within this time. */
    private static final long GAP_MILLIS = 5 * Intervals.SECOND;

    /** Each repair costs lookups, so a peer that comes and goes causes only this many at once. */
    private static final int BURST = 20;

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final TokenBucket allowance;
    private Set<NodeId> directories = Set.of();
    private boolean wasOffline;
    private boolean pending;
    private long lookAtMillis = Long.MIN_VALUE;
    private long announceAtMillis = Long.MIN_VALUE;

    RepairWatch(ZoneContext context, ZoneNetwork network, boolean metered) {
        this.context = context;
        this.network = network;
        long refillMillis = metered ? Intervals.HOUR : 10 * Intervals.MINUTE;
        this.allowance = new TokenBucket(1_000.0 / refillMillis, BURST, context.steadyMillis());
    }

    /** One thread calls this about every second. */
    public void tick() {
        long nowMillis = context.steadyMillis();
        boolean offline = network.isOffline();
        boolean relinked = wasOffline && !offline;
        wasOffline = offline;
        if (offline) {
            return;
        }
        if (nowMillis >= lookAtMillis) {
            pending |= haveGrown(Set.copyOf(network.ring().networks().keySet()));
            lookAtMillis = nowMillis + (directories.size() < FEW_DIRECTORIES ? LOOK_MILLIS : LARGE_MESH_LOOK_MILLIS);
        }
        // The end of this node's own outage is never held back by the allowance, which other nodes can use up.
        if (relinked || (pending && nowMillis >= announceAtMillis && allowance.take(nowMillis))) {
            pending = false;
            announceAtMillis = nowMillis + GAP_MILLIS;
            context.repairs().announce();
        }
    }

    private boolean haveGrown(Set<NodeId> now) {
        Set<NodeId> before = directories;
        directories = now;
        long added = now.stream().filter(node -> !before.contains(node)).count();
        return !before.isEmpty() && added > (before.size() < FEW_DIRECTORIES ? 0 : before.size() / 4);
    }
}
