package org.nonos.mesh.trust.ring;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * What this node thinks of valid rings: which one it proves with, and which it keeps longest. Invented members take nothing
 * from a prover's crowd and add nothing to it, so a ring is judged by whom it leaves out.
 */
final class RingChoice {

    private final ProofKeys keys;
    private final AcceptedRings accepted;
    private final Views views;

    /** The last choice of each epoch. Others have made the same, so these rings carry the receipts. */
    private final Map<Long, Bytes32> provedWith = new NewestMap<>(RingSettings.MAX_ACCEPTED);

    private @Nullable NodeId self;
    private Optional<AcceptedRing> chosen = Optional.empty();
    private Set<NodeId> present = Set.of();
    private List<NodeId> trusted = List.of();
    private int networks;

    RingChoice(ProofKeys keys, AcceptedRings accepted, Views views) {
        this.keys = keys;
        this.accepted = accepted;
        this.views = views;
    }

    void identified(NodeId node) {
        self = node;
    }

    /** As of the last {@link #choose}. */
    Optional<AcceptedRing> chosen() {
        return chosen;
    }

    boolean isChosen(AcceptedRing ring) {
        return chosen.isPresent() && chosen.get().root().equals(ring.root());
    }

    /** A ring that is not backed still hides more than a name does, so it serves until there is a better one. */
    void choose(long newestEpoch) {
        List<AcceptedRing> all = accepted.all();
        // Just after a start, the stored rings are all that tells who is there.
        present = keys.size() >= RingStatement.MIN_MEMBERS
                ? keys.nodes()
                : all.stream().flatMap(ring -> ring.members().stream()).collect(Collectors.toSet());
        trusted = present.stream()
                .filter(node -> views.level(node) == TrustLevel.TRUSTED && !keys.isFickle(node))
                .toList();
        networks = keys.verified().firstOfEachNetwork(present).size();
        Predicate<AcceptedRing> usable = ring -> ring.epoch() <= newestEpoch && holdsOwnKey(ring);
        chosen = best(all, usable.and(this::isBacked));
        chosen.ifPresent(ring -> provedWith.put(ring.epoch(), ring.root()));
        chosen = chosen.or(() -> best(all, usable));
    }

    /** Of the newest epoch that has a fit ring: the most verified networks, the largest crowd, the fewest members, the lowest root. */
    private Optional<AcceptedRing> best(List<AcceptedRing> newestAndLargestFirst, Predicate<AcceptedRing> fit) {
        Comparator<AcceptedRing> quality = Comparator.comparingInt(this::networksIn)
                .thenComparingInt(this::crowd)
                .thenComparingInt(ring -> -ring.size());
        AcceptedRing best = null;
        for (AcceptedRing ring : newestAndLargestFirst) {
            if (best != null && ring.epoch() < best.epoch()) {
                break;
            }
            if ((best == null || quality.compare(ring, best) > 0) && fit.test(ring)) {
                best = ring;
            }
        }
        return Optional.ofNullable(best);
    }

    private int networksIn(AcceptedRing ring) {
        return keys.verified().firstOfEachNetwork(ring.members()).size();
    }

    /** By the key too: it serves its owner even where somebody else has claimed it and stands for it. */
    private boolean holdsOwnKey(AcceptedRing ring) {
        NodeId me = self;
        byte[] key = me == null ? null : keys.of(me);
        return me != null && ring.holds(me)
                || key != null && !ring.ownersOf(key).isEmpty();
    }

    /** Whether it holds two thirds of the nodes that this one trusts and of the networks, and not only distrusted nodes propose it. */
    boolean isBacked(AcceptedRing ring) {
        return Stream.concat(Stream.of(ring.statement().proposer()), ring.proposers().stream())
                        .anyMatch(node -> level(node) != TrustLevel.DISTRUSTED)
                && trustedIn(ring) * 3 >= trusted.size() * 2L
                && spansNetworks(ring);
    }

    /** Whether it has members in two thirds of the verified networks, or in as many as make a crowd. */
    boolean spansNetworks(AcceptedRing ring) {
        return networksIn(ring) >= Math.min(2 * networks / 3, RingSettings.CROWDED_MEMBERS);
    }

    private long trustedIn(AcceptedRing ring) {
        return trusted.stream().filter(ring::holds).count();
    }

    /** Members that discovery knows and this node does not distrust. */
    int crowd(AcceptedRing ring) {
        return (int) ring.members().stream()
                .filter(node -> present.contains(node) && level(node) != TrustLevel.DISTRUSTED)
                .count();
    }

    boolean isCold(AcceptedRing ring) {
        int others = RingSettings.MIN_TRUSTED_KEYS - (self != null && ring.holds(self) ? 1 : 0);
        return trusted.stream().filter(ring::holds).limit(others).count() < others;
    }

    /** The higher, the longer it is kept when there is no room. */
    int worth(AcceptedRing ring) {
        if (Objects.equals(ring.root(), provedWith.get(ring.epoch()))) {
            return Integer.MAX_VALUE;
        }
        boolean vouched = ring.proposers().stream().anyMatch(node -> level(node) == TrustLevel.TRUSTED);
        return (vouched ? 4 : 0) + (isBacked(ring) ? 2 : 0) + (ring.proposers().isEmpty() ? 0 : 1);
    }

    /** Anybody can bind another's key to its own name, so two lists of members can have one root. */
    boolean namesLikelierOwners(AcceptedRing ring, AcceptedRing held) {
        return Comparator.comparingLong(this::trustedIn)
                        .thenComparingInt(this::crowd)
                        .thenComparingLong(AcceptedRing::epoch)
                        .compare(ring, held)
                > 0;
    }

    TrustLevel level(NodeId node) {
        return node.equals(self) ? TrustLevel.TRUSTED : views.level(node);
    }
}
