package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** The receipts that are held in memory: those that settle a manifest's proof, and those that are kept outside the tree. */
final class PinnedReceipts {

    private final WriteBuffer rows;
    private final TreeMap<Bytes32, ReceiptFacts> byId = new TreeMap<>();
    private final Map<Bytes32, Set<ReceiptFacts>> byCapsule = new HashMap<>();
    private final Map<Bytes32, ReceiptFacts> bySlot = new HashMap<>();

    PinnedReceipts(WriteBuffer rows) {
        this.rows = rows;
    }

    /** One that {@link Tables#RECEIPT} holds already. */
    void restore(ReceiptFacts receipt) {
        byId.put(receipt.id(), receipt);
        byCapsule
                .computeIfAbsent(receipt.capsuleId(), _ -> new LinkedHashSet<>())
                .add(receipt);
        receipt.slot().ifPresent(slot -> bySlot.put(slot, receipt));
    }

    void add(ReceiptFacts receipt) {
        if (!byId.containsKey(receipt.id())) {
            restore(receipt);
            rows.write(Tables.receipt(receipt));
        }
    }

    void remove(ReceiptFacts receipt) {
        if (byId.remove(receipt.id()) != null) {
            byCapsule.computeIfPresent(
                    receipt.capsuleId(), (_, all) -> all.remove(receipt) && all.isEmpty() ? null : all);
            receipt.slot().ifPresent(slot -> bySlot.remove(slot, receipt));
            rows.write(Tables.noReceipt(receipt.id()));
        }
    }

    Optional<ReceiptFacts> get(Bytes32 id) {
        return Optional.ofNullable(byId.get(id));
    }

    Optional<ReceiptFacts> inSlot(Bytes32 slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    List<ReceiptFacts> of(Bytes32 capsuleId) {
        return List.copyOf(byCapsule.getOrDefault(capsuleId, Set.of()));
    }

    boolean contains(long start) {
        return Catalogue.hasStart(byId.navigableKeySet(), start);
    }

    /** In the order of their ids. */
    Stream<ReceiptFacts> after(Optional<Bytes32> id) {
        return id.map(last -> byId.tailMap(last, false)).orElse(byId).values().stream();
    }
}
