package org.nonos.mesh.trust;

import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.trust.ring.MissingKeys;
import org.nonos.mesh.trust.ring.RingProtocol;

/**
 * Fetches the keys of ring members that discovery has not told, such as those who have left. One question a second and one
 * at a time, so that rings of invented members take a few per cent of a core at most.
 */
final class RingKeyExchange {

    private static final long PAUSE_MILLIS = 1_000;
    private static final long PATIENCE_MILLIS = 5_000;

    private record OpenRequest(NodeId peer, MissingKeys missing, long atMillis) {}

    private final RingProtocol rings;
    private final Set<NodeId> linked;
    private final RandomGenerator random;
    private @Nullable OpenRequest open;
    private long notBeforeMillis = Long.MIN_VALUE;

    /** @param linked a live view */
    RingKeyExchange(RingProtocol rings, Set<NodeId> linked, RandomGenerator random) {
        this.rings = rings;
        this.linked = linked;
        this.random = random;
    }

    long nextMillis() {
        return rings.missesKeys() && !linked.isEmpty() ? notBeforeMillis : Long.MAX_VALUE;
    }

    void tick(long nowMillis, Step out) {
        if (nowMillis < nextMillis()) {
            return;
        }
        MissingKeys missing = rings.nextMissingKeys(TrustMessage.MAX_KEYS);
        NodeId peer = missing.holder()
                .filter(linked::contains)
                .orElseGet(() -> List.copyOf(linked).get(random.nextInt(linked.size())));
        open = new OpenRequest(peer, missing, nowMillis);
        notBeforeMillis = nowMillis + PATIENCE_MILLIS;
        out.add(Reconciler.send(peer, new TrustMessage.KeysWanted(missing.root(), missing.members())));
    }

    void onWanted(NodeId peer, TrustMessage.KeysWanted wanted, Step out) {
        out.add(Reconciler.send(
                peer, new TrustMessage.RingKeys(wanted.root(), rings.keysOf(wanted.root(), wanted.members()))));
    }

    /** False if a key is forged. An answer that comes too late is nobody's fault. */
    boolean onKeys(NodeId peer, TrustMessage.RingKeys answer, Clocks now, Step out) {
        OpenRequest asked = open;
        if (asked == null
                || !asked.peer().equals(peer)
                || !asked.missing().root().equals(answer.root())) {
            out.refused("unsolicited");
            return true;
        }
        open = null;
        notBeforeMillis = asked.atMillis() + PAUSE_MILLIS;
        return rings.keysFetched(asked.missing(), answer.keys(), now, out::ring);
    }
}
