package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.protocol.wire.Hashes;

/** The browser's reader finds in a zone what Java's does. */
@Tag("slow")
class BrowserAgreementTest {
    /** UTF-16 orders the first two the other way round, and the next three sort below a slash. */
    private static final List<String> SIGNS = List.of(
            "\uff21",
            "😀",
            "\1",
            " ",
            "-",
            "\ufeff",
            "a",
            "ß",
            "long".repeat(25),
            "A",
            "ss",
            "é",
            "e\u0301",
            ":",
            ".x",
            "a.",
            "NUL",
            "~1",
            "\uffff",
            "RENAMED.txt");

    /** The driver gives every version this time. */
    private static final long SIGNED_AT_SECONDS = 1_780_000_000;

    private final Path archive;
    private final DiskPacks packs;
    private final TreeMap<String, Optional<byte[]>> tree = new TreeMap<>(ZoneEntry.PATH_ORDER);

    BrowserAgreementTest(@TempDir Path folder) {
        archive = folder.resolve("archive.zip");
        packs = new DiskPacks(folder);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void onRandomZonesAndTheirUpdates(int seed) throws IOException {
        Random random = new Random(seed);
        Optional<PreviousVersion> previous = Optional.empty();
        for (int version = 0; version < 3; version++) {
            change(random);
            ZoneReader java = write(new ZoneWriter(
                    previous, packs, random, seed % 3 > 0, seed % 2 == 0 ? 1_500_000 : Pack.MAX_DATA_BYTES));
            compareFolder(java, "");
            for (ZoneEntry entry : entries(java, "")) {
                if (entry.bytes() > 1_000) {
                    long offset = random.nextLong(entry.bytes());
                    long length = random.nextLong(entry.bytes() - offset + 1);
                    assertThat(BrowserReader.ask("read", entry.path(), offset, length))
                            .isEqualTo(sha256(java.read(entry, offset, length)));
                } else if (entry.kind() == ZoneEntry.Kind.FOLDER && random.nextInt(20) == 0) {
                    compareFolder(java, entry.path());
                }
            }
            previous = Optional.of(new PreviousVersion(java, random));
        }
    }

    @Test
    void namesSortAsPeopleExpectAndLargeSubfoldersAreSkipped() throws IOException {
        String files = "0,a.jpg,a (2).jpg,apple,Éclair,page 2,page 03,Page 10,v1.9,v1.10,Zebra";
        List.of(files.split(",", -1)).forEach(it -> tree.put(it, Optional.of(new byte[0])));
        tree.put("many", Optional.empty());
        IntStream.range(0, 7_000).forEach(i -> tree.put("many/" + i, Optional.of(new byte[0])));
        write(ZoneWriter.create(packs, new Random(1)));

        assertThat(BrowserReader.ask("sorted")).isEqualTo(BrowserReader.word("many," + files));
        assertThat(BrowserReader.ask("whole", "many")).isEmpty();
    }

    @Test
    void onAnEmptyFolder() throws IOException {
        compareFolder(write(ZoneWriter.create(packs, new Random(1))), "");
    }

    @Test
    void aFolderOf100000FilesIsListedFromAFewChunksAndFitsAZip() throws IOException {
        IntStream.range(100_000, 200_000).forEach(i -> tree.put("a-photo-" + i, Optional.of(new byte[0])));
        ZoneReader java = write(ZoneWriter.fresh(packs, new Random(1)));

        assertThat(BrowserReader.ask("list", "", "a-photo-15", 100))
                .isEqualTo(describe(java, java.list("", "a-photo-15", 100)));
        assertThat(packs.storedBytes(java.index.snapshot.packs())).isGreaterThan(35 * 65_536);
        assertThat(Integer.parseInt(BrowserReader.ask("fetched"))).isLessThanOrEqualTo(4);

        tree.clear();
        BrowserReader.ask("zip", "", archive);
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            assertThat(zip.size()).isEqualTo(100_001);
        }
    }

    private void change(Random random) {
        tree.values().removeIf(it -> it.isPresent() && random.nextInt(5) == 0);
        tree.values().stream()
                .flatMap(Optional::stream)
                .filter(it -> it.length > 1_000)
                .forEach(it -> it[random.nextInt(it.length)]++);
        List<String> folders = new ArrayList<>(List.of(""));
        for (int count = random.nextInt(100, 900); count > 0; count--) {
            String path = folders.get(random.nextInt(folders.size()))
                    + random.ints(random.nextInt(1, 4), 0, SIGNS.size())
                            .mapToObj(SIGNS::get)
                            .collect(Collectors.joining());
            if (tree.computeIfAbsent(
                            path, _ -> random.nextInt(10) == 0 ? Optional.empty() : Optional.of(content(random)))
                    .isEmpty()) {
                folders.add(path + "/");
            }
        }
    }

    private static byte[] content(Random random) {
        byte[] bytes = TestZone.noise(
                random.nextInt(60) == 0 ? 65_535 * random.nextInt(1, 7) + random.nextInt(-1, 2) : random.nextInt(30),
                random.nextLong());
        int mask = random.nextBoolean() ? 0xff : 0x0f;
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bytes[i] & mask);
        }
        return bytes;
    }

    private ZoneReader write(ZoneWriter writer) throws IOException {
        for (var it : tree.entrySet()) {
            byte[] content = it.getValue().orElse(new byte[0]);
            ZoneEntry.Kind kind = content.length % 2 == 0 ? ZoneEntry.Kind.FILE : ZoneEntry.Kind.EXECUTABLE;
            writer.add(
                    new ZoneEntry(it.getKey(), it.getValue().isEmpty() ? ZoneEntry.Kind.FOLDER : kind, content.length),
                    FileAttributes.of(0644, content.length % 3 * 1_500_000_001L),
                    new ByteArrayInputStream(content));
        }
        writer.nameFolder("Été " + tree.size());
        ZoneWriter.Result result = writer.finish();
        BrowserReader.open(result.snapshot(), packs);
        assertThat(BrowserReader.ask("name")).isEqualTo(BrowserReader.word("Été " + tree.size()));
        return packs.open(result);
    }

    private void compareFolder(ZoneReader java, String folder) throws IOException {
        List<ZoneEntry> entries = entries(java, folder);
        assertThat(BrowserReader.ask("walk", folder)).isEqualTo(describe(java, entries));
        assertThat(BrowserReader.ask("list", folder, "", 50)).isEqualTo(describe(java, java.list(folder, "", 50)));
        assertThat(BrowserReader.ask("whole", folder)).isEqualTo(describe(java, java.list(folder, "", 6_000)));

        BrowserReader.ask("zip", folder, archive);
        try (ZipFile zip = new ZipFile(archive.toFile());
                ZipInputStream stream = new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            List<Substitute> renamed = new ArrayList<>();
            NameMapping names = new NameMapping(NameRules.PORTABLE, renamed::add);
            assertThat(stream.getNextEntry().getName()).isEqualTo("top/");
            for (ZoneEntry entry : entries) {
                ZipEntry member = zip.getEntry(stream.getNextEntry().getName());
                assertThat(member.getName())
                        .isEqualTo(
                                "top/" + names.next(entry.path().substring(folder.isEmpty() ? 0 : folder.length() + 1))
                                        + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : ""));
                long seconds = java.attributes(entry).modifiedSeconds();
                assertThat(member.getTime() / 1_000).isEqualTo(seconds == 0 ? SIGNED_AT_SECONDS : seconds);
                assertThat(sha256(zip.getInputStream(member))).isEqualTo(sha256(java.read(entry, 0, entry.bytes())));
            }
            assertThat(zip.size()).isEqualTo(entries.size() + (renamed.isEmpty() ? 1 : 2));
            if (!renamed.isEmpty()) {
                assertThat(stream.getNextEntry().getName()).isEqualTo("top/" + names.spare("RENAMED.txt"));
                assertThat(new String(stream.readAllBytes(), UTF_8).lines().skip(1))
                        .isEqualTo(renamed.stream()
                                .map(it -> it.path().replace('\1', '?') + " -> " + it.localPath())
                                .toList());
            }
            assertThat(stream.getNextEntry()).isNull();
        }
    }

    private static List<ZoneEntry> entries(ZoneReader java, String folder) throws IOException {
        List<ZoneEntry> all = new ArrayList<>();
        java.walk(folder, all::add);
        return all;
    }

    private static String describe(ZoneReader java, List<ZoneEntry> entries) throws IOException {
        List<String> rows = new ArrayList<>();
        for (ZoneEntry it : entries) {
            rows.add(BrowserReader.word(it.path()) + ":" + it.kind().name().toLowerCase(Locale.ROOT) + ":"
                    + sha256(java.read(it, 0, it.bytes())));
        }
        return String.join(",", rows);
    }

    private static String sha256(InputStream in) throws IOException {
        try (in) {
            return Hashes.sha256(in.readAllBytes()).hex();
        }
    }
}
