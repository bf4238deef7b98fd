package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.nonos.mesh.proof.export.RingMembers;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Old receipts of one reconciliation whose rings the trust layer has forgotten. The peer is asked for one ring after the other. */
final class MissingRings {
    /** Of one ring, verified in one step. The next reconciliation finds the others again. */
    private static final int MAX_VERIFIED = 32;
    /** No more receipts are asked for while so many wait. */
    private static final int MAX_WAITING = 256;

    private final SequencedMap<Bytes32, List<ReceiptFacts>> byRing = new LinkedHashMap<>();
    private ByteWriter arrived = new ByteWriter();

    /** A ring, the receipts to verify with it now, and those that are left for later. */
    record Fetched(byte[] members, List<byte[]> receipts, List<Bytes32> postponed) {}

    void add(Bytes32 root, ReceiptFacts receipt) {
        byRing.computeIfAbsent(root, _ -> new ArrayList<>()).add(receipt);
    }

    boolean isEmpty() {
        return byRing.isEmpty();
    }

    boolean isFull() {
        return byRing.values().stream().mapToInt(List::size).sum() >= MAX_WAITING;
    }

    /** Not to be called while empty. */
    StreamMessage next(int request) {
        return new StreamMessage.GetRing(
                request, byRing.firstEntry().getKey(), arrived.size() / StreamCodec.RING_PART_BYTES);
    }

    /** The ring, once its last part has come. A refusal skips it. */
    Optional<Fetched> take(StreamMessage reply) {
        if (reply instanceof StreamMessage.RingPart(int _, byte[] part)) {
            arrived.bytes(part);
            if (part.length == StreamCodec.RING_PART_BYTES && arrived.size() <= RingMembers.MAX_BYTES) {
                return Optional.empty();
            }
        }
        List<ReceiptFacts> receipts = byRing.pollFirstEntry().getValue();
        Fetched fetched = new Fetched(
                arrived.toArray(),
                receipts.stream().limit(MAX_VERIFIED).map(ReceiptFacts::encoded).toList(),
                receipts.stream().skip(MAX_VERIFIED).map(ReceiptFacts::id).toList());
        arrived = new ByteWriter();
        return reply instanceof StreamMessage.RingPart ? Optional.of(fetched) : Optional.empty();
    }

    void clear() {
        byRing.clear();
        arrived = new ByteWriter();
    }
}
