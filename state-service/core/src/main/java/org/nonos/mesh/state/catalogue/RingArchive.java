package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.receipt.ReceiptRings;

/** Keeps the ring of each public anonymous receipt until the last receipt over it expires. The trust layer forgets a ring after a day. */
public final class RingArchive {
    /** Thirty days of full rings, one an epoch, take 116 MiB. */
    static final long MAX_BYTES = 256L << 20;
    /** Anybody can make up an old ring, so fetched ones leave half the room to those that trust accepted. */
    static final long MAX_BYTES_WITH_FETCHED = MAX_BYTES / 2;
    /** Bounds the number of rings, to 8,192. */
    static final int MIN_CHARGED_BYTES = 32 << 10;

    private static final int USE_BYTES = Long.BYTES + Integer.BYTES;

    private record Use(long untilCycle, int bytes) {}

    private final WriteBuffer rows;
    private final Optional<ReceiptRings> rings;
    private final Map<Bytes32, Use> uses = new HashMap<>();
    private long usedBytes;

    RingArchive(WriteBuffer rows, Optional<ReceiptRings> rings) {
        this.rows = rows;
        this.rings = rings;
    }

    /** A row of {@link Tables#RING_USE}; false if it is damaged. */
    public boolean restore(byte[] key, byte[] value) {
        if (key.length != Bytes32.LENGTH || value.length != USE_BYTES) {
            return false;
        }
        ByteBuffer row = ByteBuffer.wrap(value);
        Use use = new Use(row.getLong(), row.getInt());
        uses.put(Bytes32.of(key), use);
        usedBytes += use.bytes();
        return true;
    }

    /** The root of the ring that a receipt names. */
    public Optional<Bytes32> rootIn(ReceiptFacts receipt) {
        return rings.filter(_ -> receipt.prover().isEmpty()).flatMap(it -> it.rootIn(receipt.encoded()));
    }

    /** Returns the nodes among which the receipt hides its prover, or none if the ring is no longer current. */
    public List<NodeId> possibleProvers(ReceiptFacts receipt) {
        return rootIn(receipt)
                .flatMap(root -> rings.map(it -> it.nodesOf(root)))
                .orElse(List.of());
    }

    /** A receipt was stored. */
    public void keepFor(ReceiptFacts receipt) {
        rootIn(receipt)
                .ifPresent(
                        root -> keep(root, receipt.expiresCycle(), rings.flatMap(it -> it.current(root)), MAX_BYTES));
    }

    /** A receipt was stored that verified with these members, which a peer sent. */
    public void keepFetched(ReceiptFacts receipt, byte[] members) {
        rootIn(receipt)
                .ifPresent(root -> keep(root, receipt.expiresCycle(), Optional.of(members), MAX_BYTES_WITH_FETCHED));
    }

    private void keep(Bytes32 root, long untilCycle, Optional<byte[]> members, long limitBytes) {
        Use known = uses.get(root);
        if (known != null && known.untilCycle() < untilCycle) {
            write(root, new Use(untilCycle, known.bytes()));
        } else if (known == null && members.isPresent()) {
            int bytes = Math.max(MIN_CHARGED_BYTES, members.get().length);
            if (usedBytes + bytes <= limitBytes) {
                usedBytes += bytes;
                rows.write(Write.put(Tables.RING, root.toArray(), members.get()));
                write(root, new Use(untilCycle, bytes));
            }
        }
    }

    private void write(Bytes32 root, Use use) {
        uses.put(root, use);
        rows.write(Write.put(
                Tables.RING_USE,
                root.toArray(),
                ByteBuffer.allocate(USE_BYTES)
                        .putLong(use.untilCycle())
                        .putInt(use.bytes())
                        .array()));
    }

    /** The encoded members. */
    public Optional<byte[]> get(Bytes32 root) {
        return uses.containsKey(root) ? rows.get(Tables.RING, root.toArray()) : Optional.empty();
    }

    void expire(long currentCycle) {
        uses.forEach((root, use) -> {
            if (use.untilCycle() < currentCycle) {
                usedBytes -= use.bytes();
                rows.write(Write.delete(Tables.RING, root.toArray()));
                rows.write(Write.delete(Tables.RING_USE, root.toArray()));
            }
        });
        uses.values().removeIf(use -> use.untilCycle() < currentCycle);
    }
}
