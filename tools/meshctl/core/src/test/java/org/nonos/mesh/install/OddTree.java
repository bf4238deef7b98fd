package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.ctl.get.Extraction;
import org.nonos.mesh.zone.ZoneEntry;

/** A random tree of names that trouble some disk, as a node serves it. Each file's text is its own. */
final class OddTree implements VersionSource {
    private static final List<String> NAMES = List.of(
            "C:C:outside3.txt",
            "C:",
            "meeting 10:30.txt",
            "a",
            "a:stream",
            "a::$DATA",
            "a.",
            "a ",
            "A",
            "...",
            ".. ",
            "NUL",
            "nul.tar.gz",
            "COM¹",
            "CON .txt",
            "CONIN$",
            "README",
            "Readme",
            "readme",
            "Readme~809983c5",
            "longer name.text",
            "LONGER~1.TEX",
            "\u00e9",
            "e\u0301",
            "\u00c9",
            "ß",
            "ss",
            "Σ",
            "ς",
            "한",
            "\u1112\u1161\u11ab",
            "a\u200d",
            "\uffff",
            "<?*|\">",
            "\n",
            "x".repeat(255),
            "x".repeat(300),
            "x".repeat(301),
            "😀".repeat(130),
            "\u00e9".repeat(127),
            "я".repeat(200) + ".jpg");

    /** An empty text is a folder. */
    final SortedMap<String, String> texts = new TreeMap<>(ZoneEntry.PATH_ORDER);

    private final Random random;
    private int serial;

    OddTree(long seed) {
        this.random = new Random(seed);
    }

    void change() {
        for (String path : List.copyOf(texts.keySet())) {
            if (random.nextInt(4) == 0) {
                texts.keySet().removeIf(it -> (it + "/").startsWith(path + "/"));
            }
        }
        texts.replaceAll((_, text) -> text.isEmpty() || random.nextBoolean() ? text : "text " + serial++);
        fill("", 25);
        String deep = "";
        for (int depth = random.nextInt(13, 17); depth > 0; depth--) {
            deep += "d".repeat(254);
            texts.put(deep, "");
            deep += "/";
        }
        texts.put(deep + "leaf", "text " + serial++);
    }

    private void fill(String folder, int count) {
        for (int i = 0; i < count; i++) {
            String path = folder + NAMES.get(random.nextInt(NAMES.size()));
            if (texts.computeIfAbsent(path, _ -> random.nextInt(6) == 0 ? "" : "text " + serial++)
                    .isEmpty()) {
                fill(path + "/", count / 5);
            }
        }
    }

    ReadJson read() {
        return new ReadJsonBuilder()
                .readId("r")
                .kind("folder")
                .zoneId("z")
                .version("1." + serial)
                .confirmed(true)
                .contentId(texts.toString().hashCode() + "c")
                .entries(texts.size())
                .bytes(texts.values().stream().mapToLong(String::length).sum())
                .path("")
                .build();
    }

    @Override
    public Optional<List<EntryJson>> entries() {
        return Optional.of(texts.entrySet().stream()
                .map(it -> new EntryJson(
                        it.getKey(), it.getValue().isEmpty(), it.getValue().length(), 0644, 0, it.getValue()))
                .toList());
    }

    /** Breaks off after a random entry, and resumes. */
    @Override
    public void download(Part part, Staging staging) throws IOException {
        List<String> all = List.copyOf(texts.keySet());
        List<String> paths = part.only()
                .map(only -> only.stream().mapToObj(all::get).toList())
                .orElse(all);
        int cut = random.nextInt(paths.size());
        assertThatThrownBy(() ->
                        new Extraction(staging, read(), part).unpack(tar(paths.subList(0, cut), false), _ -> {}))
                .hasMessageContaining("fewer");
        new Extraction(staging, read(), part)
                .unpack(tar(paths.subList(Math.max(0, cut - 1), paths.size()), cut > 0), _ -> {});
    }

    private InputStream tar(List<String> paths, boolean resumed) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String path : paths) {
                String text = resumed && path.equals(paths.getFirst()) ? "" : texts.get(path);
                TarArchiveEntry header = entryNamed(archived(path));
                header.addPaxHeader("comment", path);
                header.setSize(text.length());
                tar.putArchiveEntry(header);
                tar.write(text.getBytes(UTF_8));
                tar.closeArchiveEntry();
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /** The library would shorten a long name for the old header in quadratic time, so such a name goes only into the PAX header. */
    private static TarArchiveEntry entryNamed(String name) {
        if (name.length() < TarConstants.NAMELEN) {
            return new TarArchiveEntry(name, true);
        }
        return new TarArchiveEntry(name.endsWith("/") ? "long/" : "long") {
            @Override
            public Map<String, String> getExtraPaxHeaders() {
                Map<String, String> headers = new TreeMap<>(super.getExtraPaxHeaders());
                headers.put("path", name);
                return headers;
            }
        };
    }

    void writeZip(Path file) throws IOException {
        List<String> paths = new ArrayList<>(texts.keySet());
        Collections.shuffle(paths, random);
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(file)) {
            for (String path : paths) {
                zip.putArchiveEntry(
                        Archive.entry(archived(path), texts.get(path).length(), false));
                zip.write(texts.get(path).getBytes(UTF_8));
                zip.closeArchiveEntry();
            }
        }
    }

    private String archived(String path) {
        return texts.get(path).isEmpty() ? path + "/" : path;
    }
}
