package org.nonos.mesh.trust.service.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.trust.TrustTables;
import org.nonos.mesh.trust.ring.RingProtocol;

class TrustMigrationsTest {

    @TempDir
    Path folder;

    private static IdentityKey key(int number) {
        return new IdentityKey(Arrays.copyOf(new byte[] {(byte) number}, IdentityKey.SEED_BYTES));
    }

    private static byte[] observed(EvidenceClass evidenceClass) {
        return new ByteWriter()
                .bytes32(key(1).nodeId().key())
                .u8(evidenceClass.wireNumber())
                .toArray();
    }

    /** Runs the steps twice, because each must be repeatable. */
    private Store migrated(Write... rows) throws IOException {
        Store store = SqliteStore.open(folder.resolve("trust.db"));
        store.commit(List.of(rows));
        for (Migration<Store> step : TrustMigrations.STEPS) {
            step.apply(store);
            step.apply(store);
        }
        return store;
    }

    @Test
    void relayingThatAnEarlierReleaseCountedIsNeverStated() throws IOException {
        byte[] relaying = observed(EvidenceClass.RELAY);
        byte[] proofs = observed(EvidenceClass.PROOF);

        try (Store store = migrated(
                Write.put(TrustTables.OBSERVED, relaying, new byte[] {1}),
                Write.put(TrustTables.OBSERVED, proofs, new byte[] {2}))) {
            assertThat(store.get(TrustTables.OBSERVED, relaying)).isEmpty();
            assertThat(store.get(TrustTables.TALLY, relaying)).contains(new byte[] {1});
            assertThat(store.get(TrustTables.OBSERVED, proofs)).contains(new byte[] {2});
            assertThat(store.get(TrustTables.TALLY, proofs)).isEmpty();
        }
    }

    @Test
    void onlyARingWithoutBindingsIsPaddedWithZeros() throws IOException {
        List<NodeId> members =
                Stream.of(1, 2, 3).map(it -> key(it).nodeId()).sorted().toList();
        RingRecord ring = RingRecord.sign(
                SampleRecords.ringStatement(key(1).nodeId(), members)
                        .realm(1)
                        .epoch(1)
                        .build(),
                key(1));
        byte[] keys = new byte[3 * (ProofKey.COMMITMENT_BYTES + ProofKey.LEAF_BYTES)];
        Arrays.fill(keys, (byte) 7);
        byte[] old = new ByteWriter().var(ring.encode()).bytes(keys).toArray();
        byte[] damaged = Arrays.copyOf(old, 10);

        try (Store store = migrated(
                Write.put(RingProtocol.TABLE, new byte[] {1}, old),
                Write.put(RingProtocol.TABLE, new byte[] {2}, damaged))) {
            assertThat(store.get(RingProtocol.TABLE, new byte[] {1}))
                    .contains(Arrays.copyOf(old, old.length + 3 * ProofKey.BINDING_BYTES));
            assertThat(store.get(RingProtocol.TABLE, new byte[] {2})).contains(damaged);
        }
    }
}
