package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.assertRefused;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Indexes that the zone's owner encrypted properly, but that no {@link ZoneWriter} writes. */
class HostileIndexTest {

    private final DiskPacks packs;
    private final PackWriter writer;
    private final List<IndexPage> entryPages = new ArrayList<>();
    private final List<IndexPage> extentPages = new ArrayList<>();

    HostileIndexTest(@TempDir Path folder) {
        packs = new DiskPacks(folder);
        writer = new PackWriter(packs, new Random(1), true, Pack.MAX_DATA_BYTES, List.of());
    }

    /** A leading plus marks a folder. */
    private void page(String... paths) throws IOException {
        ByteWriter rows = new ByteWriter();
        for (String path : paths) {
            rows.text(path.replace("+", "")).u8(path.startsWith("+") ? 0 : 1).u63(0);
        }
        entryPages.add(new IndexPage(writer.write(rows.toArray()), paths[0].replace("+", ""), paths.length, 0, 0));
    }

    private void file(int kind, long size, long statedBytes, Extent extent) throws IOException {
        entryPages.add(new IndexPage(
                writer.write(new ByteWriter().text("a").u8(kind).u63(size).toArray()), "a", 1, 0, statedBytes));
        extentPages.add(new IndexPage(writer.write(extent.encode()), "", 1, 0, statedBytes));
    }

    private Snapshot finish(boolean singleFile) throws IOException {
        Extent root = writer.write(new IndexRoot(singleFile, List.of(), entryPages, extentPages).encode());
        writer.finishPack();
        Pack pack = writer.finished().getFirst();
        return new Snapshot(List.of(pack.capsuleId()), pack.key(), root);
    }

    private void readAll() throws IOException {
        read(finish(false), packs);
    }

    /** {@link BrowserHostileIndexTest} gives the same cases to the other reader. */
    void open(Snapshot snapshot, DiskPacks source) throws IOException {
        assertThat(new ZoneReader(snapshot, source).entryCount()).isNotNegative();
    }

    void read(Snapshot snapshot, DiskPacks source) throws IOException {
        ZoneReader reader = new ZoneReader(snapshot, source);
        assertThat(reader.folderName()).isEmpty();
        reader.walk("", entry -> reader.read(entry, 0, entry.bytes()).transferTo(OutputStream.nullOutputStream()));
    }

    @Test
    void aWellFormedIndexIsReadAlsoBeyondFourGib() throws IOException {
        byte[] block = TestZone.noise(1 << 20, 1);
        byte[] extent = writer.write(block).encode();
        ZoneEntry file = new ZoneEntry("a", ZoneEntry.Kind.FILE, 5L << 30);
        PageWriter pages = new PageWriter(writer, page -> Optional.empty());
        for (int i = 0; i < 5 * 1_024; i++) {
            pages.add(extent, "", block.length);
        }
        extentPages.addAll(pages.finish());
        entryPages.add(new IndexPage(writer.write(IndexPage.encode(file)), "a", 1, 0, file.bytes()));
        page("+b", "b/c");
        page("b/d");

        ZoneReader reader = new ZoneReader(finish(false), packs);
        assertThat(reader.read(file, file.bytes() - block.length, 9).readAllBytes())
                .isEqualTo(Arrays.copyOf(block, 9));
        assertThat(reader.find("b/c")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({".., 1, bad-path", "a/b, 1, bad-path", "a\\b, 1, bad-path", "a, 1025, bad-attributes"})
    void aFolderNameThatIsAPathOrTooLongIsRefused(String name, int repeats, String code) throws IOException {
        page("a");
        writer.writeAnnex(Annex.FOLDER_NAME, name.repeat(repeats).getBytes(UTF_8));
        assertRefused(this::readAll, code);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", ".", "..", "/etc/passwd", "a/../../b", "a/..", "a/./b", "a//b", "a/", "a\\..\\b", "a\0"})
    void pathsThatCouldLeaveTheTargetAreRefused(String path) throws IOException {
        page("+a", path);
        assertRefused(this::readAll, "bad-path");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a a",
                "+a a",
                "b a",
                "a a/b",
                "a/b",
                "+a a/b/c",
                "+a ab/c",
                "a b|b",
                "a c|b",
                "a|a/b",
                "b|a",
                "a|a"
            })
    void repeatedUnorderedAndOrphanedPathsAreRefusedAlsoAcrossPages(String pages) throws IOException {
        for (String paths : pages.split("\\|")) {
            page(paths.split(" "));
        }
        assertRefused(this::readAll, "bad-order");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 5, 5, bad-entry",
        "0, 5, 5, bad-entry",
        "1, 6, 5, bad-entry",
        "1, 4, 5, bad-size",
        "1, 6, 6, bad-size",
        "1, 5, 9223372036854775807, bad-size"
    })
    void unknownKindsAndFalseSizesAreRefused(int kind, long size, long statedBytes, String code) throws IOException {
        file(kind, size, statedBytes, Extent.plain(0, 0, 5));
        assertRefused(this::readAll, code);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 5", "0, 60000, 5", "0, 2147483647, 5", "0, 0, 0"})
    void extentsOutsideThePacksAreRefused(int pack, int offset, int length) throws IOException {
        file(1, 5, 5, Extent.plain(pack, offset, length));
        assertRefused(this::readAll, "bad-extent");
    }

    @ParameterizedTest
    @CsvSource({
        "1000000, 1000000, 0, bad-extent",
        "1000000, 65536, 0, bad-block",
        "1000, 1001, 0, bad-block",
        "1000, 1000, 996, bad-extent"
    })
    void aBlockInflatesToItsStatedSizeOfAtMost64Kib(int actual, int stated, int skip, String code) throws IOException {
        file(1, 5, 5, new Extent(0, 0, 5, writer.write(new byte[actual]).deflatedBytes(), stated, skip));
        assertRefused(this::readAll, code);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 65537, 1, 0, bad-extent",
        "1, 5, 0, 0, bad-size",
        "17, 5, 65535, 0, bad-size",
        "1, 5, 1, 7, bad-size"
    })
    void theRootIsCheckedBeforeAnyPageIsRead(int pages, int pageBytes, int rows, long contentBytes, String code) {
        extentPages.addAll(
                Collections.nCopies(pages, new IndexPage(Extent.plain(0, 0, pageBytes), "", rows, 0, contentBytes)));
        assertRefused(() -> open(finish(false), packs), code);
    }

    @Test
    void anOversizedRootAndARepeatedPackNumberAreRefused() {
        Snapshot snapshot = new Snapshot(
                List.of(Bytes32.ZERO, TestZone.node(1).key()),
                new byte[32],
                Extent.plain(0, 0, IndexRoot.MAX_BYTES + 1));
        assertRefused(
                ZoneContent.decode(new ZoneContent(Optional.of(snapshot), Optional.empty(), Map.of()).encodeSecret()),
                "bad-extent");
        assertRefused(
                IndexRoot.decode(
                        new IndexRoot(false, List.of(snapshot.lastPack()), List.of(), List.of()).encode(), snapshot),
                "bad-pack");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+a", "a b"})
    void aSingleFileIsOneFile(String paths) throws IOException {
        page(paths.split(" "));
        assertRefused(() -> read(finish(true), packs), "bad-entry");
    }

    @Test
    void swappedAndShortChunksAreRefused() throws IOException {
        writer.write(TestZone.noise(70_000, 1));
        Snapshot snapshot = finish(false);
        byte[] shortChunk = new ZoneCipher(snapshot.lastPack().key()).encrypt(1, new byte[1], 1);
        for (byte[] chunk : List.of(packs.chunk(snapshot.packs().getFirst(), 0), new byte[3], shortChunk)) {
            Files.write(
                    packs.file(snapshot.packs().getFirst()),
                    new ByteWriter().bytes(new byte[65_536]).bytes(chunk).toArray());
            assertRefused(() -> open(snapshot, packs), "bad-chunk");
        }
    }

    @Test
    void aRootCannotGiveItsOwnPacksNumberToAnother() throws IOException {
        Extent root = writer.write(
                new IndexRoot(false, List.of(new Pack(0, Bytes32.ZERO, new byte[32], 1)), List.of(), List.of())
                        .encode());
        writer.finishPack();
        Pack pack = writer.finished().getFirst();

        assertRefused(
                () -> open(new Snapshot(List.of(Bytes32.ZERO, pack.capsuleId()), pack.key(), root), packs), "bad-pack");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aBlockEndsWithItsLastByte(int excess) throws IOException {
        file(1, 5, 5, new Extent(0, 0, 5, writer.write(new byte[1_000]).deflatedBytes() + excess, 1_000, 0));

        assertRefused(this::readAll, "bad-block");
    }
}
