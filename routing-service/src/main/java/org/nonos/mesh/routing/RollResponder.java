package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.routing.topology.Roll;

/** Lets linked peers read the roll: all of it, or the slices in which theirs differs. */
final class RollResponder {

    private static final int MAX_ASKING = 1_024;

    /** For how long a peer's digests count: longer than a reading takes. */
    private static final long DIGESTS_MILLIS = 60_000;

    private final Roll roll;
    private final TokenBuckets<NodeId> answers = new TokenBuckets<>(2, 64, MAX_ASKING);

    /** Of linked peers only. */
    private final Map<NodeId, Held> held = new HashMap<>();

    private record Held(int[] digests, long untilMillis) {}

    RollResponder(Roll roll) {
        this.roll = roll;
    }

    void heard(NodeId peer, RollMessage.SliceDigests theirs, long steadyMillis) {
        held.put(
                peer,
                new Held(
                        theirs.digests().stream().mapToInt(Integer::intValue).toArray(),
                        steadyMillis + DIGESTS_MILLIS));
    }

    void answer(NodeId peer, RollMessage.Ask ask, long steadyMillis, Effects<RoutingEffect> out) {
        if (!answers.take(peer, steadyMillis)) {
            out.add(new RoutingEffect.Refused("roll-rate"));
            return;
        }
        Held theirs = held.get(peer);
        IntPredicate differs = slice -> ask.digest() != roll.digest()
                && (theirs == null
                        || steadyMillis >= theirs.untilMillis
                        || theirs.digests[slice] != roll.digest(slice));
        out.add(new RoutingEffect.Send(peer, slices(ask.first(), differs)));
    }

    private RollMessage.Slices slices(int first, IntPredicate wanted) {
        List<byte[]> lines = new ArrayList<>();
        int slices = 0;
        while (slices < Roll.SLICES) {
            int slice = (first + slices) % Roll.SLICES;
            // Of a roll so long that one slice does not fit, a part is told; gossip brings the rest in time.
            List<RollEntry> entries = wanted.test(slice)
                    ? roll.slice(slice).limit(RollMessage.Slices.MOST_LINES).toList()
                    : List.of();
            if (lines.size() + entries.size() > RollMessage.Slices.MOST_LINES) {
                break;
            }
            entries.forEach(entry -> lines.add(entry.encode()));
            slices++;
        }
        return new RollMessage.Slices(first, slices, lines);
    }

    void linkDown(NodeId peer) {
        held.remove(peer);
    }
}
