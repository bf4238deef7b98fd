package org.nonos.mesh.kit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.core.Write;

/** Covers the two files that stand beside a store: the count of its commits, and the second copy of some tables. */
class LostChangesTest {

    private static final byte[] DENIED = "a denied capsule".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LAST = "the last event".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VALUE = {1};

    @TempDir
    Path folder;

    @TempDir
    Path killed;

    private static Store open(Path folder) {
        return SqliteStore.openMending(folder.resolve("store.db"), Set.of("denied"));
    }

    private void writeAndKill() throws IOException {
        try (Store store = open(folder)) {
            store.commit(List.of(Write.put("denied", DENIED, VALUE)));
            store.commit(List.of(Write.put("events", LAST, VALUE)));
            FileDamage.copyAsAfterAKill(folder, killed);
        }
    }

    @Test
    void aKillAloneIsNoDamage() throws IOException {
        writeAndKill();
        try (Store store = open(killed)) {
            assertThat(store.get("events", LAST)).isPresent();
            assertThat(store.lastDamage()).isEmpty();
        }
        assertThat(killed.resolve("store.db-commits")).doesNotExist();
    }

    @Test
    void aLogThatLosesOnlyItsLastCommitIsReportedOnce() throws IOException {
        writeAndKill();
        FileDamage.flipBitIn(killed.resolve("store.db-wal"), LAST, 0);
        Store.Damage damage;
        try (Store store = open(killed)) {
            assertThat(store.get("events", LAST)).isEmpty();
            damage = store.lastDamage().orElseThrow();
            assertThat(damage.loss()).contains("newest changes");
        }
        try (Store store = open(killed)) {
            assertThat(store.lastDamage()).contains(damage);
        }
    }

    @Test
    void aCopiedTableSurvivesALostLog() throws IOException {
        writeAndKill();
        Files.delete(killed.resolve("store.db-wal"));
        try (Store store = open(killed)) {
            assertThat(store.get("events", LAST)).isEmpty();
            assertThat(store.get("denied", DENIED)).contains(VALUE);
        }
    }

    @Test
    void aCopiedTableSurvivesTheLossOfTheWholeFile() throws IOException {
        writeAndKill();
        Files.delete(folder.resolve("store.db"));
        try (Store store = open(folder)) {
            assertThat(store.get("denied", DENIED)).contains(VALUE);
        }
    }

    @Test
    void aDamagedCopyIsMadeAnewAndThenRestoresItsOwnRow() throws IOException {
        writeAndKill();
        FileDamage.flipBitIn(folder.resolve("store.db-copy"), DENIED, 0);
        try (Store store = open(folder)) {
            assertThat(store.lastDamage()).isEmpty();
        }
        FileDamage.flipBitIn(folder.resolve("store.db"), DENIED, 0);
        try (Store store = open(folder)) {
            assertThat(store.get("denied", DENIED)).contains(VALUE);
            assertThat(store.lastDamage().orElseThrow().loss())
                    .isEqualTo("The damage was in the table denied. A second copy has restored the table denied.");
        }
    }

    @Test
    void aRowThatWasDeletedDoesNotReturnFromTheCopy() throws IOException {
        writeAndKill();
        try (Store store = open(folder)) {
            store.commit(List.of(Write.delete("denied", DENIED)));
        }
        FileDamage.flipBitIn(folder.resolve("store.db"), LAST, 0);
        try (Store store = open(folder)) {
            assertThat(store.lastDamage()).isPresent();
            assertThat(store.get("denied", DENIED)).isEmpty();
        }
    }
}
