package org.nonos.mesh.trust.ring;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingRoot;
import org.nonos.mesh.protocol.trust.RingStatement;

/** Why a proposal is not accepted, in one countable word; empty where nothing speaks against it. No score has a part in it. */
final class RingChecks {

    static final String WRONG_ROOT = "wrong-root";

    private final RingSettings settings;

    private final AcceptedRings accepted;
    private final Predicate<RingStatement> declined;

    RingChecks(RingSettings settings, AcceptedRings accepted, Predicate<RingStatement> declined) {
        this.settings = settings;

        this.accepted = accepted;
        this.declined = declined;
    }

    /** What can be seen without its signature and without any key. */
    String cheapFault(RingRecord record, boolean fromPeer, long nowMillis) {
        RingStatement said = record.statement();
        if (said.realm() != settings.realm()) {
            return "wrong-realm";
        }
        if (!settings.isCurrent(said.epoch(), nowMillis)) {
            return said.epoch() > settings.epochAt(nowMillis) ? "epoch-in-future" : "epoch-past";
        }
        if (isKnown(said, nowMillis)) {
            return "ring-known";
        }
        return fromPeer && declined.test(said) ? "rings-full" : "";
    }

    private boolean isKnown(RingStatement said, long nowMillis) {
        AcceptedRing known = accepted.get(said.ringRoot());
        return known != null
                && known.members().equals(said.members())
                && settings.isCurrent(known.epoch(), nowMillis)
                && (known.epoch() > said.epoch()
                        || known.epoch() == said.epoch() && standsForThisOrLarger(said.proposer(), known));
    }

    private boolean standsForThisOrLarger(NodeId proposer, AcceptedRing known) {
        return accepted.proposedBy(proposer, known.epoch())
                .filter(ring -> ring.root().equals(known.root()) || ring.size() > known.size())
                .isPresent();
    }

    /** The rest, all keys being known. */
    String flaw(AcceptedRing ring) {
        RingStatement said = ring.statement();
        List<byte[]> commitments =
                ring.keys().stream().map(ProofKey::commitment).toList();
        if (!RingRoot.of(said.realm(), commitments).equals(said.ringRoot())) {
            return WRONG_ROOT;
        }
        if (commitments.stream().map(ByteBuffer::wrap).distinct().count() < ring.size()) {
            return "key-twice";
        }
        boolean sameAgain = accepted.proposedBy(said.proposer(), said.epoch())
                .filter(before -> before.root().equals(said.ringRoot()))
                .isPresent();
        return sameAgain || accepted.mayPropose(said.proposer(), said.epoch(), said.members())
                ? ""
                : "second-ring-of-epoch";
    }
}
