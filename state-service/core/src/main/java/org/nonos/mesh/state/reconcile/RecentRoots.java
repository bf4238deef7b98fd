package org.nonos.mesh.state.reconcile;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.RootsFrame;

/** The shared roots that this node has had in this cycle and the last. A peer that shows them has nothing to give. */
final class RecentRoots {

    private static final int MOST = 64;

    /** To the cycle in which they ceased to be this node's; the oldest first. */
    private final LinkedHashMap<SharedRoots, Long> left = new LinkedHashMap<>();

    private @Nullable RootsFrame current;

    private record SharedRoots(Bytes32 manifests, Bytes32 receipts) {
        SharedRoots(RootsFrame roots) {
            this(roots.manifests(), roots.receipts());
        }
    }

    void update(RootsFrame ours) {
        RootsFrame before = current;
        current = ours;
        if (before != null && !before.sharesWith(ours)) {
            left.putLast(new SharedRoots(before), ours.cycle());
            if (left.size() > MOST) {
                left.pollFirstEntry();
            }
        }
    }

    /** Not for longer: this node may have ended a manifest because it missed an offer. */
    boolean contains(RootsFrame theirs, long cycle) {
        Long leftIn = left.get(new SharedRoots(theirs));
        return leftIn != null && (leftIn == cycle || leftIn == cycle - 1);
    }
}
