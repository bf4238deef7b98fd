package org.nonos.mesh.apps.sharing.zone.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.service.zone.migration.ZoneMigrations;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** It lies beside {@link OwnedZone}, so that it can compare converted rows with what the owner itself would have stored. */
class ZoneMigrationsTest {

    private static final IdentityKey KEY = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);
    private static final Bytes32 ROW = Hashes.sha256(new byte[0]);
    private static final RowFormat<String> TEXT = new RowFormat<>((it, out) -> out.text(it), in -> in.text(100));

    @TempDir
    Path folder;

    private FileTables tables() {
        return ZoneDisk.keyTables(folder, KEY, new SecureRandom());
    }

    /** Runs the steps twice, because each must be repeatable. */
    private void migrate() throws IOException {
        for (Migration<GatewayData> step : ZoneMigrations.STEPS.steps()) {
            step.apply(new GatewayData(folder, () -> KEY));
            step.apply(new GatewayData(folder, () -> KEY));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"names", "highest", "denied"})
    void rowsOfFormatThreeGetConcealedNamesAndStayReadable(String table) throws IOException {
        tables().open(table, TEXT).put(ROW, "old");

        migrate();

        assertThat(folder.resolve("zone-keys/" + table).toFile().list())
                .hasSize(1)
                .noneMatch(it -> it.contains(ROW.hex()));
        assertThat(tables().openConcealed(table, TEXT).get(ROW)).contains("old");
    }

    @Test
    void onlyTheCacheOfFormatThreeIsDeleted() throws IOException {
        Path cache = Files.createDirectory(folder.resolve("zone-cache"));
        Files.createFile(cache.resolve(ROW.hex() + "-0"));
        Files.createFile(cache.resolve(ROW.hex() + ".0"));

        migrate();

        assertThat(cache.toFile().list()).containsExactly(ROW.hex() + ".0");
    }

    @Test
    void shortRowsOfOwnedZonesGainTheirMirrors(@TempDir Path nodes) throws IOException {
        VirtualMesh mesh = new VirtualMesh(nodes, 1);
        VirtualNode owner = mesh.add();
        mesh.add().invite(owner, 10_000_000);
        mesh.discover();
        owner.share("notes", new byte[1_000]);
        OwnedZone live = owner.owned("notes");
        owner.roles.owner().withdraw(live);
        OwnedZone withdrawn = bare(live.withdrawn(owner.storage
                .keys()
                .open("owned", OwnedZone.FORMAT)
                .get(live.hash())
                .orElseThrow()
                .head()));
        OwnedZone awaiting = withdrawn.withPossibleHolders(withdrawn.awaitingAllBefore(withdrawn.head(), List.of()));
        assertThat(live.mirrored()).isPresent();
        assertThat(awaiting.possibleHolders().awaited()).hasSize(1);

        assertThat(bytes(converted(bare(live), 2))).isEqualTo(bytes(bare(live).heldBy(live.holders())));
        assertThat(bytes(converted(live.withPossibleHolders(PossibleHolders.NONE), 1)))
                .isEqualTo(bytes(live.withPossibleHolders(PossibleHolders.NONE)));
        assertThat(bytes(converted(withdrawn, 2))).isEqualTo(bytes(awaiting));
        assertThat(bytes(converted(withdrawn, 1))).isEqualTo(bytes(awaiting));
        assertThat(bytes(converted(withdrawn, 0))).isEqualTo(bytes(withdrawn));
        assertThat(bytes(converted(live, 0))).isEqualTo(bytes(live));
    }

    private static OwnedZone bare(OwnedZone zone) {
        return zone.mirroredAs(Optional.empty()).withPossibleHolders(PossibleHolders.NONE);
    }

    private static byte[] bytes(OwnedZone zone) {
        ByteWriter out = new ByteWriter();
        OwnedZone.FORMAT.writer().accept(zone, out);
        return out.toArray();
    }

    /** Stores the zone without this many empty lists at its end. Release 0.2.0 wrote neither of the two, and release 0.3.0 the first. */
    private OwnedZone converted(OwnedZone zone, int missingLists) throws IOException {
        byte[] whole = bytes(zone);
        RowTable<byte[]> rows = new KeyTables(new GatewayData(folder, () -> KEY)).open("owned");
        rows.put(ROW, Arrays.copyOf(whole, whole.length - missingLists * Short.BYTES));

        migrate();

        ByteReader in = new ByteReader(new KeyTables(new GatewayData(folder, () -> KEY))
                .open("owned")
                .get(ROW)
                .orElseThrow());
        OwnedZone read = OwnedZone.FORMAT.reader().apply(in);
        assertThat(in.finish(() -> read).isOk()).isTrue();
        return read;
    }
}
