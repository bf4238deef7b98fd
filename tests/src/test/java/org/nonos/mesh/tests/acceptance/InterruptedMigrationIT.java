package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.ctl.backup.Backup;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DataFormat;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.platform.migration.MigrationRunner;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.trust.TrustTables;
import org.nonos.mesh.trust.ring.RingProtocol;
import org.nonos.mesh.trust.service.migration.TrustMigrations;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Interrupts the conversion of every recorded data folder before, inside and after each step. The result must equal that of an
 * undisturbed conversion, on which the tests named {@code Old…IT} start nodes.
 */
class InterruptedMigrationIT {

    private static final List<String> TRUST_TABLES =
            List.of(TrustTables.OBSERVED, TrustTables.TALLY, TrustTables.EVIDENCE, RingProtocol.TABLE);

    /** They come from a real node, so that no feature's steps can be forgotten here. */
    private static List<Migration<GatewayData>> gatewaySteps;

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Takes the place of a step, and ends the conversion before or after that step's work. */
    private record Fatal<T>(Migration<T> step, boolean works) implements Migration<T> {
        @Override
        public int format() {
            return step.format();
        }

        @Override
        public void apply(T data) throws IOException {
            if (works) {
                step.apply(data);
            }
            throw new Killed();
        }
    }

    @TempDir
    Path work;

    @BeforeAll
    static void collectTheSteps() throws IOException {
        try (TestMesh mesh = TestMesh.of(1).start()) {
            gatewaySteps = GatewayMigrations.inOrder(((InProcessNode) mesh.node(1)).beans(GatewayMigrations.class));
        }
    }

    static Stream<String> fixtures() throws IOException {
        return Stream.of(new PathMatchingResourcePatternResolver().getResources("classpath:data/*.zip"))
                .map(Resource::getFilename)
                // This one only adds a table to format-3.zip.
                .filter(it -> !it.equals("format-3-zones.zip"))
                .sorted();
    }

    private Path unpacked(String fixture, String name) {
        Path data = work.resolve(name);
        OldDataIT.unpack("/data/" + fixture, data);
        if (fixture.equals("format-3.zip")) {
            OldDataIT.unpack("/data/format-3-zones.zip", data);
        }
        return data;
    }

    private static <T> List<Migration<T>> killedAt(Migration<T> fatal, boolean works, List<Migration<T>> steps) {
        return steps.stream()
                .map(it -> it.equals(fatal) ? new Fatal<>(it, works) : it)
                .toList();
    }

    private static int formatOf(Path folder) throws IOException {
        return new MigrationRunner(folder.resolve(DataFormat.FILE), DataFormat.CURRENT).storedFormat();
    }

    /** A folder of the present format needs no step. */
    private static <T> List<Migration<T>> dueIn(Path folder, List<Migration<T>> steps) throws IOException {
        int stored = formatOf(folder);
        return steps.stream().filter(it -> it.format() > stored).toList();
    }

    private static IdentityKey openGateway(Path folder, List<Migration<GatewayData>> steps) {
        try (IdentityCustody custody = IdentityCustody.open(folder, null, new SecureRandom(), steps)) {
            return custody.key();
        }
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theGatewayEndsWithTheSameData(String fixture) throws IOException {
        Path undisturbed = unpacked(fixture, "undisturbed").resolve("gateway");
        IdentityKey key = openGateway(undisturbed, gatewaySteps);
        Path folder = unpacked(fixture, "interrupted").resolve("gateway");

        for (Migration<GatewayData> step : dueIn(folder, gatewaySteps)) {
            assertThrows(Killed.class, () -> openGateway(folder, killedAt(step, false, gatewaySteps)));
            Map<Path, byte[]> before = files(folder);
            assertThrows(Killed.class, () -> openGateway(folder, killedAt(step, true, gatewaySteps)));
            undoTheLaterHalf(folder, before);
            assertThrows(Killed.class, () -> openGateway(folder, killedAt(step, true, gatewaySteps)));
            assertThat(formatOf(folder)).isBetween(5, step.format() - 1);
        }

        assertThat(openGateway(folder, gatewaySteps).nodeId()).isEqualTo(key.nodeId());
        assertThat(formatOf(folder)).isEqualTo(DataFormat.CURRENT);
        assertThat(contents(folder, key)).isEqualTo(contents(undisturbed, key));

        // An identity export of an earlier release has no record of its format, so every step must also leave current
        // data alone.
        Files.delete(folder.resolve(DataFormat.FILE));
        openGateway(folder, gatewaySteps);
        assertThat(contents(folder, key)).isEqualTo(contents(undisturbed, key));
    }

    /** Leaves what a kill inside the step would: some files are converted, and the next one is half written under its temporary name. */
    private static void undoTheLaterHalf(Path folder, Map<Path, byte[]> before) throws IOException {
        Map<Path, byte[]> after = files(folder);
        List<Path> changed = before.keySet().stream()
                .filter(it -> !Arrays.equals(before.get(it), after.get(it)))
                .toList();
        for (Path file : changed.subList(changed.size() / 2, changed.size())) {
            Files.createDirectories(folder.resolve(file).getParent());
            DurableFiles.replace(folder.resolve(file), before.get(file));
            if (after.containsKey(file)) {
                Files.write(folder.resolve(file + ".new"), new byte[] {1});
            }
        }
    }

    private static Map<Path, byte[]> files(Path folder) throws IOException {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(file), Files.readAllBytes(file));
            }
        }
        return files;
    }

    /** Rows and the identity key are encrypted with random nonces, so rows are compared in plain text, and of the key only its name. */
    private static Map<String, String> contents(Path folder, IdentityKey key) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        files(folder)
                .forEach((file, bytes) -> contents.put(
                        file.toString(),
                        file.startsWith(ZoneDisk.KEYS) || file.endsWith(IdentityCustody.KEY_FILE)
                                ? ""
                                : Hashes.sha256(bytes).hex()));
        KeyTables tables = new KeyTables(new GatewayData(folder, () -> key));
        for (String name : Objects.requireNonNullElse(
                folder.resolve(ZoneDisk.KEYS).toFile().list(), new String[0])) {
            for (RowTable<byte[]> table : List.of(tables.open(name), tables.openConcealed(name))) {
                table.keys()
                        .forEach(row -> contents.put(
                                name + " " + row.hex(),
                                Hashes.sha256(table.get(row).orElseThrow()).hex()));
            }
        }
        return contents;
    }

    /** Each of these steps is one transaction, so a kill inside it equals one before it. */
    @ParameterizedTest
    @MethodSource("fixtures")
    void trustEndsWithTheSameData(String fixture) throws IOException {
        List<Migration<Store>> steps = TrustMigrations.STEPS;
        Path folder = unpacked(fixture, "interrupted").resolve("trust");

        for (Migration<Store> step : dueIn(folder, steps)) {
            assertThrows(Killed.class, () -> trustRows(folder, killedAt(step, false, steps)));
            assertThrows(Killed.class, () -> trustRows(folder, killedAt(step, true, steps)));
            assertThat(formatOf(folder)).isBetween(5, step.format() - 1);
        }

        assertThat(trustRows(folder, steps))
                .isEqualTo(trustRows(unpacked(fixture, "undisturbed").resolve("trust"), steps));
        assertThat(formatOf(folder)).isEqualTo(DataFormat.CURRENT);
    }

    private static List<String> trustRows(Path path, List<Migration<Store>> steps) {
        List<String> rows = new ArrayList<>();
        try (DataFolder folder = DataFolder.open(path);
                Store store = folder.store("trust.db", steps)) {
            HexFormat hex = HexFormat.of();
            TRUST_TABLES.forEach(table -> store.scan(
                    table, (key, value) -> rows.add(table + " " + hex.formatHex(key) + " " + hex.formatHex(value))));
        }
        return rows;
    }

    /** A named pipe among the follows blocks the step that reads them, so the kill always comes inside that step. */
    @Test
    void aNodeThatIsKilledInsideAStepContinuesThere() throws Exception {
        try (TestMesh mesh = OldZonesIT.fixtureMesh(1, work).processes(1).stopped()) {
            TestNode node = mesh.node(1);
            OldDataIT.unpack("/data/follows-0.4.0.zip", node.folder());
            Path gateway = node.folder().resolve("gateway");
            Path pipe = gateway.resolve("zone-keys/follows/" + "0".repeat(64) + ".row");
            assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                    .isZero();

            node.start();
            await().atMost(TestMesh.LIMIT).until(() -> formatOf(gateway) == 12);
            node.process().kill();
            assertThat(formatOf(gateway)).isEqualTo(12);
            Files.delete(pipe);
            node.restart();

            await().atMost(TestMesh.LIMIT).untilAsserted(() -> OldFollowsIT.assertUpgraded(node));
            for (String layer : List.of("gateway", "discovery", "trust", "routing", "state")) {
                assertThat(formatOf(node.folder().resolve(layer))).as(layer).isEqualTo(DataFormat.CURRENT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredBackupOfAnEarlierReleaseIsConverted(boolean identityOnly) throws IOException {
        Path backup = work.resolve("backup.tar");
        Backup.write(unpacked("zones-follower.zip", "old"), backup, identityOnly, _ -> {});
        try (TestMesh mesh = OldZonesIT.fixtureMesh(1, work).stopped()) {
            TestNode node = mesh.node(1);
            PrivateFiles.createFolders(node.folder());
            Backup.restore(backup, node.folder(), _ -> {});

            node.restart();

            assertThat(node.mesh("name", "list").done()).contains("alice");
        }
    }
}
