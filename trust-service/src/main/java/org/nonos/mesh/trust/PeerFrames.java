package org.nonos.mesh.trust;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.ring.RingProtocol;

/** What linked peers send: admitted, decoded, and asked for before its signatures are looked at. */
final class PeerFrames {

    static final int MALFORMED_WEIGHT = 10;
    static final int FORGED_WEIGHT = 20;
    static final int EXCESS_WEIGHT = 1;

    private final Reconciler reconciler;
    private final RingExchange ringExchange;
    private final RingKeyExchange keyExchange;
    private final RingProtocol rings;
    private final EvidenceSet evidence;
    private final EvidenceIntake intake;

    PeerFrames(
            Reconciler reconciler,
            RingExchange ringExchange,
            RingKeyExchange keyExchange,
            RingProtocol rings,
            EvidenceSet evidence,
            EvidenceIntake intake) {
        this.reconciler = reconciler;
        this.ringExchange = ringExchange;
        this.keyExchange = keyExchange;
        this.rings = rings;
        this.evidence = evidence;
        this.intake = intake;
    }

    void arrived(TrustInput.FrameIn frame, Clocks now, Step out) {
        NodeId peer = frame.peer();
        if (!reconciler.isLinked(peer)) {
            out.refused("not-linked");
        } else if (!reconciler.admits(peer, now.steadyMillis())) {
            out.refused("rate-limited");
            out.penalise(peer, "trust-rate", EXCESS_WEIGHT);
        } else {
            switch (TrustMessage.decode(frame.message(), frame.payload())) {
                case Decoded.Ok<TrustMessage>(TrustMessage message) -> message(peer, message, now, out);
                case Decoded.Refused<TrustMessage>(String code, String detail) -> {
                    if (code.equals("unknown-message")) {
                        out.refused(code);
                    } else {
                        malformed(peer, code, out);
                    }
                }
            }
        }
    }

    private void message(NodeId peer, TrustMessage message, Clocks now, Step out) {
        switch (message) {
            case TrustMessage.Summary summary ->
                reconciler.onSummary(peer, summary, intake::rank, now.steadyMillis(), out);
            case TrustMessage.Have have -> reconciler.onHave(peer, have, out);
            case TrustMessage.Records records -> records(peer, records, now, out);
            case TrustMessage.Rings theirs -> ringExchange.onRings(peer, theirs, now, out);
            case TrustMessage.RingRecords records -> ringRecords(peer, records.records(), now, out);
            case TrustMessage.KeysWanted wanted -> keyExchange.onWanted(peer, wanted, out);
            case TrustMessage.RingKeys keys -> {
                if (!keyExchange.onKeys(peer, keys, now, out)) {
                    out.penalise(peer, "trust-forged", FORGED_WEIGHT);
                }
            }
        }
    }

    private void ringRecords(NodeId peer, List<byte[]> records, Clocks now, Step out) {
        if (!ringExchange.takeAsked(peer, now.steadyMillis())) {
            unsolicited(peer, out);
            return;
        }
        for (byte[] record : records) {
            String malformed = RingRecord.decodeStored(record).refusalCode();
            if (!malformed.isEmpty() && !malformed.equals("unknown-version")) {
                malformed(peer, malformed, out);
                return;
            }
            if (rings.offered(record, peer, now, out::ring).equals(RingProtocol.FORGED)) {
                out.penalise(peer, "trust-forged", FORGED_WEIGHT);
                return;
            }
        }
    }

    private void records(NodeId peer, TrustMessage.Records records, Clocks now, Step out) {
        Set<NodeId> asked = reconciler.takeAsked(peer, now.steadyMillis());
        if (asked.isEmpty()) {
            unsolicited(peer, out);
            return;
        }
        boolean learned = false;
        for (byte[] bytes : records.slots()) {
            switch (checked(bytes, asked)) {
                case Decoded.Ok<Boolean>(Boolean known) when known -> {
                    // Nothing to verify, nothing to do.
                }
                case Decoded.Ok<Boolean> unknown -> {
                    EvidenceSlot slot = EvidenceSlot.decode(bytes).asOptional().orElse(null);
                    if (slot == null) {
                        out.refused("bad-signature");
                        out.penalise(peer, "trust-forged", FORGED_WEIGHT);
                        return;
                    }
                    learned |= intake.accept(slot, now, out);
                }
                case Decoded.Refused<Boolean>(String code, String detail) -> {
                    malformed(peer, code, out);
                    return;
                }
            }
        }
        if (records.more() && learned) {
            reconciler.askAgain(peer, asked, now.steadyMillis(), out);
        }
    }

    /** Before the costly look at signatures: whether we asked for it, and whether we hold it already. */
    private Decoded<Boolean> checked(byte[] bytes, Set<NodeId> asked) {
        return EvidenceSlot.decodeStored(bytes).then(slot -> {
            if (!asked.contains(slot.key().issuer())) {
                return Decoded.refused("unsolicited", "evidence of an issuer that was not asked for");
            }
            EvidenceSlot held = evidence.get(slot.key());
            return Decoded.ok(held != null && held.digest().equals(slot.digest()));
        });
    }

    private static void malformed(NodeId peer, String code, Step out) {
        out.refused(code);
        out.penalise(peer, "trust-malformed", MALFORMED_WEIGHT);
    }

    private static void unsolicited(NodeId peer, Step out) {
        out.refused("unsolicited");
        out.penalise(peer, "trust-unsolicited", EXCESS_WEIGHT);
    }
}
