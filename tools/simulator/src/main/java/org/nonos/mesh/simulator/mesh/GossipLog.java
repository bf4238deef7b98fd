package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

/** What honest nodes give to gossip, and how long their receipts take to the honest nodes that were within reach then. */
final class GossipLog {

    private static final int MOST_UNDER_WAY = 10_000;
    private static final long DAY_MILLIS = 86_400_000;

    private record Made(SimulatedNode by, long atMillis) {}

    private final VirtualTime time;
    private final Map<GossipKind, LongSummaryStatistics> sizes = new EnumMap<>(GossipKind.class);
    private final Map<Bytes32, Made> receipts = new NewestMap<>(MOST_UNDER_WAY);
    private final Distribution receiptMillis = new Distribution();

    GossipLog(VirtualTime time) {
        this.time = time;
    }

    void made(SimulatedNode by, GossipItem item) {
        if (by.isHonest()) {
            sizes.computeIfAbsent(item.kind(), _ -> new LongSummaryStatistics()).accept(item.payload().length);
            if (item.kind() == GossipKind.RECEIPT) {
                receipts.putIfAbsent(item.id(), new Made(by, time.nowMillis()));
            }
        }
    }

    void delivered(SimulatedNode to, Bytes32 itemId) {
        Made made = receipts.get(itemId);
        if (made != null && to != made.by() && to.isHonest() && to.upSinceMillis() < made.atMillis()) {
            receiptMillis.add(time.nowMillis() - made.atMillis());
        }
    }

    /** What crosses now has waited for the partition, not for gossip. */
    void healed() {
        receipts.clear();
    }

    /** @param nodeMillis for how long all honest nodes have run together */
    List<String> rows(long nodeMillis) {
        List<String> rows = new ArrayList<>(List.of(RunResult.times("a receipt accepted by a node", receiptMillis)));
        sizes.forEach((kind, all) -> rows.add(RunResult.row(
                "gossip items made by a node and day, "
                        + kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                "%.2f of %.0f bytes",
                (double) DAY_MILLIS * all.getCount() / nodeMillis,
                all.getAverage())));
        return rows;
    }
}
