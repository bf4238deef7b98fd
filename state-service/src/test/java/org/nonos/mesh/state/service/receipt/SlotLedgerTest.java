package org.nonos.mesh.state.service.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables;

class SlotLedgerTest {

    private static final int SLOTS = 16;
    private static final long CYCLE = 1_000;
    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);

    @TempDir
    Path folder;

    private long confirmedMillis = Long.MAX_VALUE;

    @Test
    void givesEachThingASlotOfItsOwnUntilNoneIsLeft() {
        try (Store store = open()) {
            SlotLedger ledger = ledger(store);
            Set<Integer> given = new HashSet<>();
            for (int thing = 0; thing < SLOTS; thing++) {
                given.add(ledger.take(CYCLE, what(thing), 5, SLOTS).orElseThrow());
            }
            assertThat(given).hasSize(SLOTS).allMatch(slot -> slot >= 0 && slot < SLOTS);
            assertThat(ledger.take(CYCLE, what(99), 5, SLOTS)).isEmpty();
            assertThat(ledger.take(CYCLE + 1, what(99), 5, SLOTS)).hasValue(5);
        }
    }

    @Test
    void whatWasGivenIsOnTheDiskAndTheSameThingKeepsItsSlot() {
        try (Store store = open()) {
            ledger(store).take(CYCLE, what(1), 3, SLOTS);
        }
        try (Store store = open()) {
            SlotLedger ledger = ledger(store);
            assertThat(ledger.take(CYCLE, what(1), 9, SLOTS)).hasValue(3);
            assertThat(ledger.take(CYCLE, what(2), 3, SLOTS)).hasValue(4);
        }
    }

    @Test
    void forgetsOldCyclesAndGivesNothingOfThemEvenAfterARestart() {
        try (Store store = open()) {
            SlotLedger ledger = ledger(store);
            ledger.take(CYCLE, what(1), 0, SLOTS);
            long last = CYCLE + SlotLedger.KEPT_CYCLES - 1;
            ledger.take(last, what(2), 0, SLOTS);
            assertThat(entries(store)).isEqualTo(3);
            ledger.take(last + 1, what(3), 0, SLOTS);
            assertThat(entries(store)).isEqualTo(3);
            for (SlotLedger each : new SlotLedger[] {ledger, ledger(store)}) {
                assertThat(each.take(CYCLE, what(4), 0, SLOTS)).isEqualTo(OptionalInt.empty());
                assertThat(each.take(CYCLE, what(1), 0, SLOTS)).isEqualTo(OptionalInt.empty());
            }
        }
    }

    @Test
    void givesNothingOfTheCyclesWhoseSlotsMayBeLostInADamagedStore() throws IOException {
        Path file = folder.resolve("slots.db");
        Files.write(file, new byte[] {1, 2, 3});
        try (Store store = SqliteStore.openMending(file)) {
            long damaged = CYCLES.cycleAt(store.lastDamage().orElseThrow().foundAtMillis());
            SlotLedger ledger = ledger(store);
            assertThat(ledger.take(damaged, what(1), 0, SLOTS)).isEmpty();
            assertThat(ledger.take(damaged + 1, what(1), 0, SLOTS)).hasValue(0);
        }
    }

    @Test
    void givesNothingOfACycleThatWasForgotten() {
        try (Store store = open()) {
            SlotLedger.forget(CYCLE, store);
            SlotLedger ledger = ledger(store);
            assertThat(ledger.take(CYCLE, what(1), 0, SLOTS)).isEmpty();
            assertThat(ledger.take(CYCLE + 1, what(1), 0, SLOTS)).hasValue(0);
        }
    }

    @Test
    void withoutADiskThereIsNoSlot() {
        Store store = open();
        SlotLedger ledger = ledger(store);
        store.close();
        assertThatThrownBy(() -> ledger.take(CYCLE, what(1), 0, SLOTS))
                .isInstanceOf(SlotStore.SlotStoreUnavailableException.class);
    }

    @Test
    void aSlotFromAClockThatWasAheadNeitherBlocksNorFreesTheTrueCycles() {
        try (Store store = open()) {
            SlotLedger ledger = ledger(store);
            ledger.take(CYCLE, what(1), 0, SLOTS);
            confirmedMillis = 0;
            ledger.take(CYCLE + 500_000, what(2), 0, SLOTS);
            confirmedMillis = CYCLES.startMillis(CYCLE);

            assertThat(ledger(store).take(CYCLE, what(3), 0, SLOTS)).hasValue(1);
        }
    }

    @Test
    void damageThatWasFoundUnderAClockThatWasAheadBlocksOneTrueCycle() throws IOException {
        Path file = Files.write(folder.resolve("slots.db"), new byte[] {1, 2, 3});
        try (Store store = SqliteStore.openMending(file)) {
            SlotLedger ledger = ledger(store);
            confirmedMillis = CYCLES.startMillis(CYCLE);
            assertThat(ledger.take(CYCLE, what(1), 0, SLOTS)).isEmpty();
            assertThat(ledger.take(CYCLE + 1, what(1), 0, SLOTS)).hasValue(0);
        }
    }

    private SlotLedger ledger(Store store) {
        return new SlotLedger(store, CYCLES, () -> confirmedMillis);
    }

    private Store open() {
        return SqliteStore.open(folder.resolve("slots.db"));
    }

    private static int entries(Store store) {
        return store.page(Tables.SLOT, new byte[0], 1_000).size();
    }

    private static Bytes32 what(int number) {
        byte[] bytes = new byte[Bytes32.LENGTH];
        Arrays.fill(bytes, (byte) number);
        return Bytes32.of(bytes);
    }
}
