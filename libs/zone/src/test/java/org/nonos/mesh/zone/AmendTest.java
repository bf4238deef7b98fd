package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

class AmendTest {

    private static final FileAttributes PRIVATE = FileAttributes.of(0600, 1_550_000_000);

    private final Random random = new Random(1);
    private final DiskPacks packs;

    AmendTest(@TempDir Path folder) {
        packs = new DiskPacks(folder);
    }

    private static void add(ZoneWriter writer, String path, int bytes, int seed) throws IOException {
        writer.add(
                new ZoneEntry(path, ZoneEntry.Kind.FILE, bytes),
                PRIVATE,
                new ByteArrayInputStream(TestZone.noise(bytes, seed)));
    }

    /** The files a, m and z, of which m has 100,000 bytes. */
    private ZoneWriter.Result threeFiles(int outerBytes) throws IOException {
        ZoneWriter writer = ZoneWriter.create(packs, random);
        add(writer, "a", outerBytes, 1);
        add(writer, "m", 100_000, 2);
        add(writer, "z", outerBytes, 3);
        return writer.finish();
    }

    private ZoneWriter keeping(ZoneWriter.Result previous, String... paths) throws IOException {
        ZoneWriter writer = ZoneWriter.amend(packs.open(previous), packs, random);
        for (String path : paths) {
            writer.keep(path, path);
        }
        return writer;
    }

    private static void assertHas(ZoneReader reader, String path, int bytes, int seed) throws IOException {
        ZoneEntry entry = reader.find(path).orElseThrow();
        assertThat(Arrays.mismatch(reader.read(entry, 0, entry.bytes()).readAllBytes(), TestZone.noise(bytes, seed)))
                .isNegative();
        assertThat(reader.attributes(entry)).isEqualTo(PRIVATE);
    }

    private long tag(ZoneWriter.Result version, String path) throws IOException {
        ZoneReader reader = packs.open(version);
        return reader.contentTag(reader.find(path).orElseThrow());
    }

    @Test
    void theFoldersNameStaysUntilAnotherIsGiven() throws IOException {
        ZoneWriter.Result named = renamed(threeFiles(10), "Lisbon\\été");
        assertThat(packs.open(named).folderName()).isEqualTo("Lisbon_été");
        assertHas(packs.open(named), "m", 100_000, 2);
        assertThat(renamed(named, "Lisbon\\été").snapshot()).isEqualTo(named.snapshot());
        assertThat(packs.open(keeping(named, "a").finish()).folderName()).isEqualTo("Lisbon_été");
        assertThat(packs.open(keeping(named, "a").finishSingleFile()).folderName())
                .isEmpty();
        for (String unusable : new String[] {"", "..", "x".repeat(FolderName.MAX_BYTES + 1)}) {
            assertThat(packs.open(renamed(named, unusable)).folderName()).isEmpty();
        }
    }

    private ZoneWriter.Result renamed(ZoneWriter.Result previous, String name) throws IOException {
        ZoneWriter writer = keeping(previous, "a", "m", "z");
        writer.nameFolder(name);
        return writer.finish();
    }

    @ParameterizedTest
    @ValueSource(ints = {300_000, 3_000_000})
    void whatIsKeptIsNotRead(int keptBytes) throws IOException {
        ZoneWriter.Result first = threeFiles(keptBytes);
        ZoneWriter writer = keeping(first, "a", "absent", "m", "z");
        add(writer, "n", 100_000, 4);
        ZoneWriter.Result second = writer.finish();

        assertThat(packs.fetchedBytes).isLessThanOrEqualTo(4 * 65_536);
        assertThat(second.addedBytes()).isLessThan(120_000);
        assertHas(packs.open(second), "n", 100_000, 4);
        assertHas(packs.open(second), "z", keptBytes, 3);
        assertThat(ZoneChanges.between(packs.open(first), packs.open(second)))
                .extracting(ZoneChanges::added, ZoneChanges::changed, ZoneChanges::removed)
                .containsExactly(1, 0, 0);
    }

    @Test
    void aRenamedFileIsNotStoredAgain() throws IOException {
        ZoneWriter.Result first = threeFiles(300_000);
        ZoneWriter writer = keeping(first, "a", "m");
        add(writer, "b", 300_000, 3);
        ZoneWriter.Result second = writer.finish();

        assertThat(second.addedBytes()).isEqualTo(65_536);
        assertThat(tag(second, "b")).isEqualTo(tag(first, "z"));
        assertHas(packs.open(second), "b", 300_000, 3);
        assertThat(ZoneChanges.between(packs.open(first), packs.open(second)))
                .extracting(ZoneChanges::added, ZoneChanges::changed, ZoneChanges::removed)
                .containsExactly(1, 0, 1);
    }

    @Test
    void theSameFileAgainIsNoChange() throws IOException {
        ZoneWriter.Result first = threeFiles(10);
        ZoneWriter writer = keeping(first, "a", "z");
        add(writer, "m", 100_000, 2);

        assertThat(writer.finish()).isEqualTo(new ZoneWriter.Result(first.snapshot(), 0, 0));
    }

    @Test
    void aTagFollowsContentAndNotAttributes() throws IOException {
        ZoneWriter.Result first = threeFiles(10);
        ZoneWriter writer = keeping(first, "m");
        add(writer, "a", 10, 3);
        writer.add(
                new ZoneEntry("z", ZoneEntry.Kind.FILE, 10),
                FileAttributes.NONE,
                new ByteArrayInputStream(TestZone.noise(10, 3)));
        ZoneWriter.Result second = writer.finish();

        assertThat(tag(second, "a")).isNotEqualTo(tag(first, "a"));
        assertThat(tag(second, "z")).isEqualTo(tag(first, "z")).isNotZero();
        assertThat(ZoneChanges.between(packs.open(first), packs.open(second)).changed())
                .isEqualTo(2);
    }

    @Test
    void rangesComeFirstAndInOrder() throws IOException {
        ZoneWriter.Result first = threeFiles(10);
        ZoneWriter late = keeping(first);
        add(late, "a", 1, 1);

        assertThatThrownBy(() -> late.keep("m", "z")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> keeping(first, "z", "a")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void selectedFilesAreJoinedWithoutFetchingTheOthers() throws IOException {
        InputStream joined = packs.open(threeFiles(10)).readSelected("", BitSet.valueOf(new byte[] {0b101}));
        joined.skipNBytes(10);
        assertThat(joined.readAllBytes()).isEqualTo(TestZone.noise(10, 3));

        joined = packs.open(threeFiles(500_000)).readSelected("", BitSet.valueOf(new byte[] {0b010}));
        assertThat(joined.readAllBytes()).isEqualTo(TestZone.noise(100_000, 2));
        assertThat(packs.fetchedBytes).isLessThanOrEqualTo(4 * 65_536);
    }

    @Test
    @Tag("slow")
    void compactionKeepsAttributesAndWritesLittle() throws IOException {
        ZoneWriter first = ZoneWriter.create(packs, random);
        for (int i = 1_000; i < 2_000; i++) {
            add(first, "a" + i, 60, i);
        }
        ZoneWriter.Result version = first.finish();
        Bytes32 firstPack = version.snapshot().packs().getFirst();
        long written = 0;
        for (int i = 100; i < 400; i++) {
            ZoneWriter writer = keeping(version);
            writer.keep("a", "z");
            add(writer, "f" + i, 100_000, i);
            version = writer.finish();
            written += version.addedBytes();
        }

        assertThat(written).isLessThan(300 * 100_000 * 5 / 2);
        assertThat(version.snapshot().packs()).doesNotContain(firstPack);
        assertHas(packs.open(version), "a1000", 60, 1_000);
        assertHas(packs.open(version), "f100", 100_000, 100);
    }

    @Test
    void impossibleAttributesAreRefused() {
        TestZone.assertRefused(
                AttributeRow.decodePage(new ByteWriter().u8(3).u63(0).i64(0).toArray(), 1), "bad-attributes");
        TestZone.assertRefused(
                AttributeRow.decodePage(
                        new ByteWriter().u8(0).u63(1L << 40).i64(0).toArray(), 1),
                "bad-attributes");
    }

    @Test
    void swappedFilesTakeTheirTagsAlongButAPrefixGetsANewOne() throws IOException {
        ZoneWriter.Result first = threeFiles(50_000);
        ZoneWriter writer = keeping(first);
        add(writer, "a", 50_000, 3);
        add(writer, "n", 90_000, 2);
        add(writer, "z", 50_000, 1);
        ZoneWriter.Result second = writer.finish();

        assertThat(tag(second, "a")).isEqualTo(tag(first, "z"));
        assertThat(tag(second, "z")).isEqualTo(tag(first, "a"));
        assertThat(tag(second, "n")).isNotIn(0L, tag(first, "a"), tag(first, "m"));
    }
}
