package org.nonos.mesh.trust.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * Proposals with members whose keys this node does not know yet: one per proposer, at most
 * {@link RingSettings#MAX_WAITING}. When it is full, one goes whose keys no peer had, then that of the least trusted
 * proposer, then one that no peer claims to hold, then the one with most unknown members; between equals the first stays.
 */
final class WaitingRings {

    private final Comparator<RingProposal> bestFirst;
    private final Map<NodeId, RingProposal> byProposer = new LinkedHashMap<>();

    WaitingRings(Function<NodeId, TrustLevel> level) {
        this.bestFirst = Comparator.comparing(RingProposal::isGivenUp)
                .thenComparing(one -> level.apply(one.statement().proposer()))
                .thenComparing(one -> !one.isFromPeer())
                .thenComparingInt(RingProposal::missing);
    }

    /** Whether to hear of it again, from there, would bring nothing. */
    boolean holds(RingRecord record, boolean fromPeer) {
        RingProposal held = byProposer.get(record.statement().proposer());
        return held != null && held.record().equals(record) && (!fromPeer || held.isFromPeer() && !held.isGivenUp());
    }

    /** False when there is no room. */
    boolean add(RingProposal one) {
        NodeId node = one.statement().proposer();
        RingProposal before = byProposer.get(node);
        if (before != null && !before.isGivenUp() && isLater(before.statement(), one.statement())) {
            return false;
        }
        if (before == null && byProposer.size() >= RingSettings.MAX_WAITING) {
            RingProposal worst = Collections.max(byProposer.values(), bestFirst);
            if (bestFirst.compare(one, worst) >= 0) {
                return false;
            }
            byProposer.remove(worst.statement().proposer());
        }
        byProposer.put(node, one);
        return true;
    }

    private static boolean isLater(RingStatement one, RingStatement other) {
        return one.epoch() == other.epoch()
                ? one.members().size() > other.members().size()
                : one.epoch() > other.epoch();
    }

    void told(NodeId node, ProofKey key) {
        byProposer.values().forEach(one -> one.told(node, key));
    }

    boolean hasQuestions() {
        return !byProposer.isEmpty() && !byProposer.values().stream().allMatch(RingProposal::isGivenUp);
    }

    /** The best is asked for until it is complete or given up, so that fresh proposals of a flood cannot take its turns. */
    MissingKeys ask(int most) {
        return Collections.min(byProposer.values(), bestFirst).ask(most);
    }

    Optional<RingProposal> find(MissingKeys asked) {
        return Optional.ofNullable(byProposer.get(asked.proposer()))
                .filter(one -> one.statement().ringRoot().equals(asked.root()));
    }

    /** Removes and answers those of which it is true. */
    List<RingProposal> take(Predicate<RingProposal> wanted) {
        List<RingProposal> taken = new ArrayList<>();
        byProposer.values().removeIf(one -> wanted.test(one) && taken.add(one));
        return taken;
    }

    int size() {
        return byProposer.size();
    }
}
