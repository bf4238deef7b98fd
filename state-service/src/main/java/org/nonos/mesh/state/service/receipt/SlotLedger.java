package org.nonos.mesh.state.service.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * The slots that this node's proof key has used, in the state layer's store. What {@link #take} gave is on the disk. Keeps
 * the last {@link #KEPT_CYCLES} cycles; of older ones, and of those before the store was damaged, it gives nothing any
 * more, because it does not know. Only a confirmed clock makes a cycle old, so a clock that was ahead does not block the true cycles.
 */
public final class SlotLedger implements SlotStore {

    static final long KEPT_CYCLES = 64;

    /** No slot: where it is used, nobody knows which others of its cycle are. */
    private static final int UNKNOWN = 0xFFFF;

    /** This is no slot either. Its one row says that its cycle and all earlier ones are forgotten. */
    private static final int FLOOR = 0xFFFE;

    /** Beyond this, the oldest cycle is forgotten even while the clock is unconfirmed. */
    private static final int MAX_CYCLES = 4_096;

    private final Store store;
    private final LongSupplier confirmedCycle;
    private long lastDamagedCycle;
    private long floorCycle = -1;
    private final TreeMap<Long, TreeMap<Integer, Bytes32>> used = new TreeMap<>();

    /** @param confirmedMillis is the time of day, or 0 while no peer has confirmed the clock */
    public SlotLedger(Store store, ProofCycles cycles, LongSupplier confirmedMillis) {
        this.store = store;
        this.confirmedCycle = () -> cycles.cycleAt(confirmedMillis.getAsLong());
        this.lastDamagedCycle = store.lastDamage()
                .map(damage -> cycles.cycleAt(damage.foundAtMillis()))
                .orElse(-1L);
        store.scan(
                Tables.SLOT,
                (key, value) -> Tables.readSlot(key, value)
                        .asOptional()
                        .ifPresent(use -> remember(use.cycle(), use.slot(), use.what())));
        if (floorCycle < 0) {
            // A ledger without that row has forgotten by the last cycle in which it gave a slot.
            floorCycle = used.entrySet().stream()
                    .filter(it -> it.getValue().firstKey() != UNKNOWN)
                    .mapToLong(it -> it.getKey() - KEPT_CYCLES)
                    .reduce(0, Math::max);
        }
    }

    /**
     * From now on a ledger over this store gives nothing of this cycle: what the key attested in it was forgotten, and a
     * slot that is used twice names its maker.
     *
     * @throws StoreException when that cannot be written down
     */
    public static void forget(long cycle, Store store) {
        store.commit(List.of(Tables.slot(cycle, UNKNOWN, Bytes32.ZERO)));
    }

    @Override
    public synchronized OptionalInt take(long cycle, Bytes32 what, int from, int slots) {
        TreeMap<Integer, Bytes32> ofCycle = used.getOrDefault(cycle, new TreeMap<>());
        if (ofCycle.containsKey(UNKNOWN)) {
            return OptionalInt.empty();
        }
        Optional<Integer> before = ofCycle.entrySet().stream()
                .filter(use -> use.getValue().equals(what))
                .map(use -> use.getKey())
                .findFirst();
        if (before.isPresent()) {
            return OptionalInt.of(before.get());
        }
        long confirmed = confirmedCycle.getAsLong();
        if (confirmed > 0) {
            lastDamagedCycle = Math.min(lastDamagedCycle, confirmed);
        }
        if (cycle <= lastDamagedCycle || cycle <= floorCycle) {
            return OptionalInt.empty();
        }
        for (int step = 0; step < slots; step++) {
            int slot = (from + step) % slots;
            if (!ofCycle.containsKey(slot)) {
                write(cycle, slot, what, Math.min(cycle, confirmed) - KEPT_CYCLES);
                remember(cycle, slot, what);
                return OptionalInt.of(slot);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public synchronized boolean hasBeenUsed() {
        return used.values().stream().flatMap(slots -> slots.keySet().stream()).anyMatch(slot -> slot != UNKNOWN);
    }

    /** In one transaction with the forgetting of what is too old. */
    private void write(long cycle, int slot, Bytes32 what, long oldCycle) {
        long floor = Math.max(floorCycle, used.size() < MAX_CYCLES ? oldCycle : Math.max(oldCycle, used.firstKey()));
        List<Write> writes = new ArrayList<>(List.of(
                Tables.slot(cycle, slot, what),
                Tables.noSlot(floorCycle, FLOOR),
                Tables.slot(floor, FLOOR, Bytes32.ZERO)));
        used.headMap(floor, true)
                .forEach((old, slots) -> slots.keySet().forEach(each -> writes.add(Tables.noSlot(old, each))));
        try {
            store.commit(writes);
        } catch (StoreException e) {
            throw new SlotStoreUnavailableException("the slot cannot be written down: " + e.getMessage(), e);
        }
        used.headMap(floor, true).clear();
        floorCycle = floor;
    }

    private void remember(long cycle, int slot, Bytes32 what) {
        if (slot == FLOOR) {
            floorCycle = cycle;
        } else {
            used.computeIfAbsent(cycle, _ -> new TreeMap<>()).put(slot, what);
        }
    }
}
