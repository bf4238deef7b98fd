package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.SizeClasses;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;

class ZoneFilesTest {

    private final Random random = new Random(1);
    /** A name that ends in .d is a folder, and one that ends in .sh is executable. */
    private final SortedMap<String, byte[]> files = new TreeMap<>(ZoneEntry.PATH_ORDER);

    private final DiskPacks packs;

    ZoneFilesTest(@TempDir Path folder) {
        packs = new DiskPacks(folder);
    }

    private static byte[] text(int length, long seed) {
        return Arrays.copyOf(
                HexFormat.of().formatHex(TestZone.noise(length / 2 + 1, seed)).getBytes(UTF_8), length);
    }

    private ZoneEntry entry(String path) {
        ZoneEntry.Kind file = path.endsWith(".sh") ? ZoneEntry.Kind.EXECUTABLE : ZoneEntry.Kind.FILE;
        return new ZoneEntry(path, path.endsWith(".d") ? ZoneEntry.Kind.FOLDER : file, files.get(path).length);
    }

    /** Writes the files, and checks that exactly they are read back. */
    private ZoneWriter.Result share(ZoneWriter writer) throws IOException {
        for (String path : files.keySet()) {
            writer.add(entry(path), new ByteArrayInputStream(files.get(path)));
        }
        ZoneWriter.Result version = writer.finish();
        ZoneReader reader = packs.open(version);
        List<ZoneEntry> listed = new ArrayList<>();
        reader.walk("", listed::add);
        assertThat(listed).isEqualTo(files.keySet().stream().map(this::entry).toList());
        for (ZoneEntry entry : listed) {
            assertThat(Arrays.mismatch(reader.read(entry, 0, entry.bytes()).readAllBytes(), files.get(entry.path())))
                    .as(entry.path())
                    .isNegative();
        }
        return version;
    }

    private ZoneWriter.Result create() throws IOException {
        return share(ZoneWriter.create(packs, random));
    }

    private ZoneWriter.Result update(ZoneWriter.Result previous) throws IOException {
        return share(ZoneWriter.update(packs.open(previous), packs, random));
    }

    @Test
    void aForkListsAFoldersOwnEntriesAcrossPages() throws IOException {
        Stream.of("a.d", "a.d\1", "a.d b", "z.d").forEach(path -> files.put(path, new byte[0]));
        IntStream.range(0, 6_000).forEach(i -> files.put("a.d/%05d".formatted(i), new byte[0]));
        ZoneReader reader = packs.open(create()).fork(packs);
        assertThat(reader.list("", "", 9)).extracting(ZoneEntry::path).containsExactly("a.d", "a.d\1", "a.d b", "z.d");
        assertThat(reader.list("a.d", "00009", 9_000)).hasSize(5_990).startsWith(entry("a.d/00010"));
        assertThat(reader.list("a.d", "", 2)).hasSize(2);
        assertThat(reader.list("z.d", "", 2)).isEmpty();
    }

    @Test
    void emptyFilesFoldersModesAndUnicodeNamesSurvive() throws IOException {
        assertThat(packs.open(create()).entryCount()).isZero();
        Stream.of("a.d", "a.d/empty.d", "a.d/empty").forEach(path -> files.put(path, new byte[0]));
        assertThat(packs.open(create()).contentBytes()).isZero();
        Stream.of("a.d/run.sh", "a.d-b", "a.d.txt", "é", "e\u0301", "😀", "😁", "ｚ", "Icon\r", "...")
                .forEach(path -> files.put(path, path.getBytes(UTF_8)));

        ZoneReader reader = packs.open(create());
        List<String> below = new ArrayList<>();
        reader.walk("a.d", entry -> below.add(entry.path()));
        assertThat(below).containsExactly("a.d/empty", "a.d/empty.d", "a.d/run.sh");
        assertThat(files.keySet()).endsWith("ｚ", "😀", "😁");
        for (String missing : List.of("", "!", "a.d/run", "../é", "😂")) {
            assertThat(reader.find(missing)).isEmpty();
        }
    }

    @Test
    void aSingleFileDiffersFromAFolderWithOne() throws IOException {
        files.put("a", new byte[0]);
        ZoneReader folder = packs.open(create());
        ZoneWriter writer = ZoneWriter.update(folder, packs, random);
        writer.add(entry("a"), InputStream.nullInputStream());
        assertThat(folder.isSingleFile()).isFalse();
        assertThat(packs.open(writer.finishSingleFile()).isSingleFile()).isTrue();
    }

    @Test
    void longPathsAreSplitOverPages() throws IOException {
        IntStream.range(100, 200).forEach(i -> files.put("x".repeat(4_092) + i, text(i, i)));
        assertThat(packs.open(create()).index.root.entryPages()).hasSizeGreaterThan(6);
    }

    @Test
    void aRangeFetchesExactlyTheChunksThatItAnnounces() throws IOException {
        byte[] content = new ByteWriter()
                .bytes(text(400_000, 1))
                .bytes(TestZone.noise(400_000, 2))
                .toArray();
        files.putAll(Map.of("a", text(100, 3), "b", content, "c", TestZone.noise(100_000, 4)));
        ZoneWriter.Result version = create();
        for (int offset = 0; offset <= 700_000; offset += 50_000) {
            ZoneReader reader = packs.open(version);
            Map<Bytes32, BitSet> announced = reader.chunksOf(entry("b"), offset, 100_000);
            packs.fetched.clear();
            InputStream rest = reader.read(entry("b"), 0, offset + 100_000L);
            rest.skipNBytes(offset);
            assertThat(rest.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, offset, offset + 100_000));
            assertThat(packs.fetched).isEqualTo(announced);
        }
        assertThatThrownBy(() -> packs.open(version).read(entry("a"), 1, 100))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aFreshPackShowsOnlyItsSizeClass() throws IOException {
        files.put("marker", "marker".repeat(50_000).getBytes(UTF_8));
        assertThat(create().addedBytes()).isEqualTo(SizeClasses.LEAST_BYTES);
        Bytes32 first =
                share(ZoneWriter.fresh(packs, random)).snapshot().packs().getFirst();
        Bytes32 again =
                share(ZoneWriter.fresh(packs, random)).snapshot().packs().getFirst();
        assertThat(packs.file(first)).hasSize(SizeClasses.padded(300_000));
        assertThat(new String(Files.readAllBytes(packs.file(first)), UTF_8)).doesNotContain("marker", "\0".repeat(6));
        assertThat(packs.chunk(first, 0)).isNotEqualTo(packs.chunk(again, 0));
    }

    @Test
    void everySizeClassEndsInAChunkWithRoomForItsTag() {
        assertThat(Pack.capsuleBytes(Pack.MAX_DATA_BYTES)).isEqualTo(1L << 30);
        for (long size = SizeClasses.LEAST_BYTES; size <= 1L << 30; size = SizeClasses.padded(size + 1)) {
            assertThat((size - 1) % ShardLayout.CHUNK_BYTES).isGreaterThanOrEqualTo(ZoneCipher.TAG_BYTES);
        }
    }

    @Test
    void manifestsOfPacksAreOrdinaryAndUnlinkable() {
        ShardLayout layout = new ShardLayout(65_536, Coding.FOUR_PLUS_TWO);
        CapsuleDescription first = ok(Manifest.decode(
                        PackSink.manifest(layout, Bytes32.ZERO, random).encode()))
                .description();
        assertThat(first)
                .isEqualTo(SampleRecords.capsule(first.publisher())
                        .length(65_536)
                        .coding(layout.coding())
                        .name("-")
                        .version("")
                        .build());
        assertThat(PackSink.manifest(layout, Bytes32.ZERO, random).description().publisher())
                .isNotEqualTo(first.publisher());
    }

    @Test
    void anUnchangedFolderCostsNothingButSwappedContentIsAChange() throws IOException {
        files.putAll(Map.of(
                "a", text(50_000, 1), "b", text(50_000, 2), "copy", text(50_000, 1), "zeros", new byte[200_000]));
        ZoneWriter.Result first = create();
        assertThat(update(first)).isEqualTo(new ZoneWriter.Result(first.snapshot(), 0, 0));
        files.put("a", files.put("b", files.get("a")));
        assertThat(update(first).snapshot()).isNotEqualTo(first.snapshot());
    }

    @Test
    void deletedTextLeavesThePacksOfTheNextVersion() throws IOException {
        files.putAll(Map.of("large", text(300_000, 1), "notes", "WiFi password: hunter2".getBytes(UTF_8)));
        ZoneWriter.Result first = share(new ZoneWriter(Optional.empty(), packs, random, false, 70_000));
        assertThat(plaintextOf(first)).contains("hunter2");
        files.put("notes", "WiFi".getBytes(UTF_8));
        ZoneWriter.Result second = updateUncompressed(first);

        assertThat(plaintextOf(second)).doesNotContain("hunter2");
        assertThat(second.snapshot().packs())
                .containsAll(first.snapshot().packs().subList(0, 4));
    }

    @Test
    @Tag("slow")
    void anEditRewritesOneSmallPackAndTheNextEditOfThatFileAlmostNothing() throws IOException {
        IntStream.range(10, 30).forEach(i -> files.put("f" + i, TestZone.noise(1 << 20, i)));
        files.put("f20 notes", text(500, 1));
        ZoneWriter writer = ZoneWriter.create(packs, random);
        writer.expect(20 << 20);
        ZoneWriter.Result first = share(writer);
        assertThat(first.addedBytes()).isLessThan(21 << 20);
        files.put("f20 notes", text(500, 2));
        ZoneWriter.Result second = update(first);
        files.put("f20 notes", text(500, 3));

        assertThat(second.addedBytes()).isBetween(3L << 20, 5L << 20);
        assertThat(update(second).addedBytes()).isEqualTo(SizeClasses.LEAST_BYTES);
    }

    /** Returns all that a holder of the version's keys can decrypt. The packs must not be compressed. */
    private String plaintextOf(ZoneWriter.Result version) throws IOException {
        FileIndex index = packs.open(version).index;
        StringBuilder all = new StringBuilder();
        for (Pack pack : index.allPacks()) {
            all.append(new String(index.packs.read(Extent.plain(pack.number(), 0, pack.dataBytes())), UTF_8));
        }
        return all.toString();
    }

    private ZoneWriter.Result updateUncompressed(ZoneWriter.Result previous) throws IOException {
        return share(new ZoneWriter(
                Optional.of(new PreviousVersion(packs.open(previous), random)), packs, random, false, 70_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"salary 2", ""})
    void aRemovedFileLeavesNeitherItsNameNorAnyOfItsVersions(String lastContent) throws IOException {
        files.putAll(Map.of("large", text(300_000, 1), "pay.csv", "salary 1".getBytes(UTF_8)));
        ZoneWriter.Result first = share(new ZoneWriter(Optional.empty(), packs, random, false, 70_000));
        files.putAll(Map.of("later", text(20_000, 2), "pay.csv", lastContent.getBytes(UTF_8)));
        ZoneWriter.Result second = updateUncompressed(first);
        assertThat(plaintextOf(second)).contains("pay.csv").doesNotContain("salary 1");

        files.remove("pay.csv");
        ZoneWriter.Result third = updateUncompressed(second);

        assertThat(plaintextOf(third)).doesNotContain("salary", "pay.csv");
        assertThat(third.retainedBytes()).isZero();
        assertThat(third.snapshot().packs())
                .containsAll(first.snapshot().packs().subList(0, 4));
    }

    @Test
    void oneRemovedByteInACompressedBlockRewritesItsPack() throws IOException {
        files.putAll(Map.of("a", new byte[30_000], "b", new byte[] {1}, "c", TestZone.noise(200_000, 1)));
        ZoneWriter.Result first = share(new ZoneWriter(Optional.empty(), packs, random, true, 70_000));
        files.remove("b");

        assertThat(update(first).snapshot().packs())
                .doesNotContain(first.snapshot().packs().getFirst())
                .contains(first.snapshot().packs().get(1));
    }

    @Test
    void aRenameRewritesNothing() throws IOException {
        files.putAll(Map.of("a", text(100_000, 1), "b", text(100_000, 2)));
        ZoneWriter.Result first = create();
        files.put("c", files.remove("a"));

        assertThat(update(first).snapshot().packs())
                .containsAll(first.snapshot().packs());
    }

    @Test
    @Tag("slow")
    void aSecondRemovalRewritesOnlyAPartOfALargeShare() throws IOException {
        IntStream.range(0, 30).forEach(i -> files.put("f" + (10 + i), TestZone.noise(1 << 20, i)));
        ZoneWriter.Result first = create();
        files.remove("f20");
        ZoneWriter.Result second = update(first);
        files.remove("f11");

        assertThat(update(second).addedBytes()).isLessThan(8 << 20);
    }

    @Test
    @Tag("slow")
    void sixteenPacksOfOneSizeAreMergedAtTheLimit() throws IOException {
        files.putAll(Map.of("large", TestZone.noise(62 * 65_536, 1), "small", TestZone.noise(6_000, 2)));
        ZoneWriter.Result first = share(new ZoneWriter(Optional.empty(), packs, random, false, 70_000));
        List<Bytes32> before = first.snapshot().packs();
        files.put("third", new byte[1]);
        assertThat(update(first).snapshot().packs()).hasSize(48).containsAll(before.subList(16, 63));
    }

    @Test
    @Tag("slow")
    void sixtyFourPacksAreTheLimit() throws IOException {
        files.put("a", new byte[64 * 65_536]);
        assertThat(share(new ZoneWriter(Optional.empty(), packs, random, false, 70_000))
                        .snapshot()
                        .packs())
                .hasSize(64);
        assertRefused(() -> share(new ZoneWriter(Optional.empty(), packs, random, false, 65_536)), "too-large");
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("slow")
    void randomEditsOverSmallPacksReadBack(long seed) throws IOException {
        random.setSeed(seed);
        IntStream.range(0, 600).forEach(i -> files.put("f" + i, text(i, i)));
        ZoneWriter.Result version = create();
        for (int round = 0; round < 15; round++) {
            for (int edits = 0; edits < 4; edits++) {
                edit("f" + random.nextInt(6));
            }
            version = share(new ZoneWriter(
                    Optional.of(new PreviousVersion(packs.open(version), random)), packs, random, true, 70_000));
            assertThat(version.retainedBytes())
                    .isBetween(0L, packs.storedBytes(version.snapshot().packs()) / 2);
        }
    }

    private void edit(String path) {
        byte[] old = files.getOrDefault(path, new byte[0]);
        int at = random.nextInt(old.length + 1);
        int length = random.nextInt(120_000);
        byte[] inserted = random.nextBoolean() ? text(length, length) : TestZone.noise(length, length);
        switch (random.nextInt(6)) {
            case 0 -> files.keySet().removeIf(other -> other.startsWith(path));
            case 1 -> files.put("f" + random.nextInt(6), old);
            case 2 -> files.put(path, Arrays.copyOf(old, at));
            default ->
                files.put(
                        path,
                        ByteBuffer.allocate(old.length + length)
                                .put(old, 0, at)
                                .put(inserted)
                                .put(old, at, old.length - at)
                                .array());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 11})
    void aFileThatChangesItsSizeFailsTheVersion(int actualBytes) throws IOException {
        for (ZoneWriter writer :
                List.of(ZoneWriter.create(packs, random), ZoneWriter.update(packs.open(create()), packs, random))) {
            assertRefused(
                    () -> writer.add(new ZoneEntry("a", ZoneEntry.Kind.FILE, 10), new NoiseStream(0, actualBytes)),
                    "size-changed");
            assertThatIllegalStateException().isThrownBy(writer::finish);
        }
    }

    @Test
    void theWriterRefusesWhatReadersWould() {
        files.put("missing/a", new byte[0]);
        assertThatIllegalArgumentException().isThrownBy(this::create);
        ZoneEntry huge = new ZoneEntry("a", ZoneEntry.Kind.FILE, (64L << 30) + 1);
        assertRefused(() -> ZoneWriter.create(packs, random).add(huge, InputStream.nullInputStream()), "too-large");
    }

    @Test
    void aFullPieceTableKeepsWhatItHas() {
        PieceTable table = new PieceTable(2, random);
        byte[] pieces = {1, 2, 3};
        IntStream.range(0, 3).forEach(i -> table.add(pieces, i, 1));
        assertThat(table.find(pieces, 1, 1)).hasValue(1);
        assertThat(table.find(pieces, 2, 1)).isEmpty();
    }
}
