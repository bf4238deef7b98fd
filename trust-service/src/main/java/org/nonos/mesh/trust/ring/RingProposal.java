package org.nonos.mesh.trust.ring;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;

/** A signed ring record, and the verified keys of its members as far as they have been found. */
final class RingProposal {

    /** Questions to peers for one proposal: four bring the largest ring. After them only discovery can complete it. */
    static final int MAX_QUESTIONS = 12;

    private final RingRecord record;
    private final @Nullable NodeId holder;
    private final Map<NodeId, ProofKey> found = new HashMap<>();
    private boolean fetchesAll;
    private boolean holderAnswers = true;
    private int questions;

    /** @param holder the peer that sent it as one that it holds; null if gossip brought it, or it is this node's */
    RingProposal(RingRecord record, @Nullable NodeId holder, Function<NodeId, Optional<ProofKey>> known) {
        this.record = record;
        this.holder = holder;
        statement().members().forEach(member -> known.apply(member).ifPresent(key -> found.put(member, key)));
    }

    RingRecord record() {
        return record;
    }

    RingStatement statement() {
        return record.statement();
    }

    boolean isFromPeer() {
        return holder != null;
    }

    int missing() {
        return statement().members().size() - found.size();
    }

    boolean isGivenUp() {
        return questions >= MAX_QUESTIONS;
    }

    boolean lacks(NodeId node) {
        return !found.containsKey(node) && Collections.binarySearch(statement().members(), node) >= 0;
    }

    /** A key from discovery or from another ring, which is this ring's too unless the member has two. */
    void told(NodeId node, ProofKey key) {
        if (!fetchesAll && lacks(node)) {
            found.put(node, key);
        }
    }

    /** A key that it lacks, and that a peer has in this very ring. */
    void fetched(NodeId member, ProofKey key) {
        found.put(member, key);
        holderAnswers = true;
    }

    /** The keys did not give the root; a member may have shown its proposer another. False if all were fetched already. */
    boolean fetchAll() {
        boolean first = !fetchesAll;
        fetchesAll = true;
        found.clear();
        return first;
    }

    MissingKeys ask(int most) {
        questions++;
        Optional<NodeId> whom = Optional.ofNullable(holderAnswers ? holder : null);
        holderAnswers = false;
        return new MissingKeys(
                statement().proposer(),
                statement().ringRoot(),
                statement().members().stream()
                        .filter(member -> !found.containsKey(member))
                        .limit(most)
                        .toList(),
                whom);
    }

    /** Once no key is missing. */
    AcceptedRing toRing() {
        return new AcceptedRing(
                record,
                statement().members().stream()
                        .map(member -> Objects.requireNonNull(found.get(member)))
                        .toList(),
                Set.of(statement().proposer()));
    }
}
