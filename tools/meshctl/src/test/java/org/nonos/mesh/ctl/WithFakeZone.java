package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import tools.jackson.databind.json.JsonMapper;

/** A fake node that has one zone under {@link #LINK}, and a folder to write into. */
abstract class WithFakeZone extends WithFakeNode {

    static final String ADDRESS = "pjrlwswdkeohln6x3mpbtbkrxsty7l5p5qhxu6fmeruuuwpegrwbpjelphg3etb";
    static final String LINK = "mesh:" + ADDRESS;
    static final String FOLLOW = "POST reads?follow=true";
    static final String ARCHIVE = "GET reads/r/archive";

    @TempDir
    Path work;

    /** Whether the versions that are served from now on count as confirmed by another node. */
    boolean confirmed = true;

    /** Entries are written "folder/", "file=text", "*executable=text" or "@link". */
    static byte[] tar(String... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String entry : entries) {
                String name = entry.replaceAll("^[*@]|=.*", "");
                byte type = name.endsWith("/") ? TarConstants.LF_DIR : TarConstants.LF_NORMAL;
                TarArchiveEntry header =
                        new TarArchiveEntry(name, entry.startsWith("@") ? TarConstants.LF_SYMLINK : type, true);
                header.setMode(entry.startsWith("*") ? 0755 : 0644);
                header.setSize(content(entry).length);
                tar.putArchiveEntry(header);
                tar.write(content(entry));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] content(String entry) {
        return entry.replaceFirst("^[^=]*=?", "").getBytes(UTF_8);
    }

    void serveFolder(int revision, String... entries) throws IOException {
        serve("folder", "", revision, entries);
    }

    void serve(String kind, String path, int revision, String... entries) throws IOException {
        long bytes = Stream.of(entries).mapToLong(it -> content(it).length).sum();
        ReadJson read = new ReadJsonBuilder()
                .readId("r")
                .kind(kind)
                .path(path)
                .zoneId("zone:0a")
                .version("1." + revision)
                .confirmed(confirmed)
                .contentId("c" + revision)
                .entries(entries.length)
                .bytes(bytes)
                .failure("the mirror has gone")
                .build();
        String json = JsonMapper.shared().writeValueAsString(read);
        node.on("POST reads", 201, json)
                .on(FOLLOW, 201, json)
                .on("GET reads/r", 200, json)
                .on(
                        "GET reads/r/entries",
                        200,
                        JsonMapper.shared()
                                .writeValueAsString(Stream.of(entries)
                                        .map(WithFakeZone::listed)
                                        .toList()))
                .onRequest("POST reads/r/archive", only -> part(BitSet.valueOf(only), entries))
                .onBytes(ARCHIVE, tar(entries));
    }

    private static EntryJson listed(String entry) {
        String path = entry.replaceAll("^[*@]|=.*", "");
        return new EntryJson(
                path.replaceFirst("/$", ""),
                path.endsWith("/"),
                content(entry).length,
                entry.startsWith("*") ? 0755 : 0644,
                0,
                "");
    }

    private static byte[] part(BitSet only, String... entries) {
        try {
            return tar(only.stream().mapToObj(it -> entries[it]).toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String problem(String code) {
        return "{\"code\":\"%s\",\"detail\":\"Because %s.\"}".formatted(code, code);
    }

    Path out() {
        return work.resolve("out");
    }

    /** In the notation of {@link #tar}. */
    static List<String> tree(Path root) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).sorted().toList()) {
                Path name = root.relativize(path);
                if (Files.isSymbolicLink(path)) {
                    entries.add("@" + name);
                } else {
                    entries.add(
                            Files.isDirectory(path)
                                    ? name + "/"
                                    : (Files.isExecutable(path) ? "*" : "") + name + "=" + Files.readString(path));
                }
            }
        }
        return entries;
    }

    static Ran done(Ran ran) {
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    static void assertFails(Ran ran, int status, String... said) {
        assertThat(ran.err()).contains(said).doesNotContain("Exception", ADDRESS);
        assertThat(ran.status()).as(ran.err()).isEqualTo(status);
    }
}
