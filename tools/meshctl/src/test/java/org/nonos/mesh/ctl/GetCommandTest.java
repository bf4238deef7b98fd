package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.capsule.CapsuleApi;

class GetCommandTest extends WithFakeZone {

    private Ran get(String... more) {
        return mesh(List.of("get", LINK, "-o", out().toString()), more);
    }

    @Test
    void aFolderArrivesWithEmptyEntriesAndExecutableBitsAndNothingElse() throws IOException {
        serveFolder(1, "a/", "a/empty=", "b/", "*run=x");

        done(mesh("get", "<" + LINK.substring(0, 30), LINK.substring(30) + ">", "-o", out().toString()));

        assertThat(tree(work)).containsExactly("out/", "out/a/", "out/a/empty=", "out/b/", "*out/run=x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../../../escaped=x", "a/../../../../escaped=x", "WORK/escaped=x", "@link", "!=again", "b\\c=x"})
    void aHostileArchiveWritesNothing(String entry) throws IOException {
        serveFolder(1, "!=first", entry.replace("WORK", work.toString()));
        Path deep = Files.createDirectory(work.resolve("deep"));

        assertFails(mesh("get", LINK, "-o", deep + "/out"), 1, "refused");
        assertThat(tree(work)).containsExactly("deep/");
    }

    @Test
    void anArchiveMustBeAsLargeAsAnnounced() throws IOException {
        serveFolder(1, "a=1", "b=2");
        node.onBytes(ARCHIVE, tar("a=1"));
        assertFails(get(), 1, "fewer");
        node.onBytes(ARCHIVE, tar("a=123"));
        assertFails(get(), 1, "larger");
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void whatDoesNotFitIsNotDownloaded() {
        node.on("POST reads", 201, "{\"kind\":\"file\",\"entries\":1,\"bytes\":1000000000000000000}");

        assertFails(get(), 1, "make room", "no other node confirmed");
    }

    @Test
    void onlyForceReplacesAndItFollowsNoLinkAndKeepsOtherFiles() throws IOException {
        serveFolder(1, "a=new", "d/", "d/x=new");
        Files.writeString(Files.createDirectory(out()).resolve("mine"), "mine");
        Files.createSymbolicLink(out().resolve("a"), Files.writeString(work.resolve("file"), "old"));
        Files.createSymbolicLink(out().resolve("d"), Files.createDirectory(work.resolve("folder")));

        assertFails(get(), 1, "exists already");
        assertThat(node.calls()).noneMatch(call -> call.target().contains("archive"));
        done(get("--force"));

        assertThat(tree(work))
                .containsExactly("file=old", "folder/", "out/", "out/a=new", "out/d/", "out/d/x=new", "out/mine=mine");
    }

    @Test
    void aStrangersFileNameIsNeitherHiddenNorAnEscapeSequence() throws IOException {
        serve("file", "x/.bash\033rc", 1, ".bash\033rc=x");

        done(mesh("get", LINK, "-o", work.toString()));

        assertThat(tree(work)).containsExactly("_.bash_rc=x");
    }

    /** Leaves the first file, and 256 KiB of the second. */
    private String[] breakOff() throws IOException {
        String[] entries = {"a=1", "b=" + "x".repeat(262_144) + "y".repeat(262_144), "c=3"};
        serveFolder(1, entries);
        byte[] whole = tar(entries);
        node.onBytesOf(ARCHIVE, Arrays.copyOf(whole, 520_000), whole.length)
                .onBytesOf(ARCHIVE + "?from=1&offset=262144", new byte[1], 512);
        assertFails(get(), 75, "the mirror has gone", "the same command resumes");
        node.onBytes(ARCHIVE + "?from=1&offset=262144", tar("b=" + "y".repeat(262_144), "c=3"));
        return entries;
    }

    @Test
    void aBrokenDownloadResumesWithinAFileAndKeepsNoAddress() throws IOException {
        String[] entries = breakOff();
        assertThat(out()).doesNotExist();
        assertThat(tree(work)).noneMatch(it -> it.contains(ADDRESS));
        node.on(ARCHIVE, 500, "{}");

        done(get());

        assertThat(tree(out())).containsExactly(entries);
    }

    @Test
    void aPartialDownloadOfAnotherVersionIsDiscarded() throws IOException {
        breakOff();
        serveFolder(2, "z=new");

        done(get());

        assertThat(tree(work)).containsExactly("out/", "out/z=new");
    }

    @Test
    void aPartialDownloadThatLostDataStartsOver() throws IOException {
        String[] entries = breakOff();
        serveFolder(1, entries);
        Files.writeString(work.resolve(tree(work).getFirst() + "content/a"), "");

        done(get());

        assertThat(tree(out())).containsExactly(entries);
    }

    @ParameterizedTest
    @CsvSource({"410,link-expired,66", "410,link-withdrawn,66", "502,link-unreachable,75", "403,denied,1"})
    void theNodesRefusalIsPassedOn(int http, String code, int status) {
        node.on("POST reads", http, problem(code));

        assertFails(get(), status, code);
    }

    @Test
    void noTemporaryNodeStartsForAMistypedLinkANameOrAHiddenUser() throws IOException {
        Files.createFile(data.resolve("gateway/lock"));
        Files.createFile(data.resolve("gateway/hidden"));

        assertFails(mesh("get", LINK.replace("pjr", "prj")), 64, "mistyped");
        node.close();
        assertFails(mesh("get", "alice"), 69, "mesh up");
        assertFails(get(), 78, "IP address");
    }

    @Test
    void aCapsuleIsFetchedUnlisted() throws IOException {
        String id = "ab".repeat(32);
        String transfer = "{\"transferId\":\"t\",\"state\":\"done\"}";
        node.on("GET " + CapsuleApi.find(id).target(), 200, "{\"name\":\"../-rf\",\"length\":1}")
                .on("POST capsules/" + id + "/fetch?unlisted=true", 202, transfer)
                .on("GET transfers/t", 200, transfer)
                .onBytes("GET capsules/" + id + "/content", new byte[] {'x'});

        done(mesh("get", id, "-o", work.toString()));

        assertThat(tree(work)).containsExactly("_-rf=x");
    }

    @Test
    void oneFileOfAZipCapsuleCostsItsRangeAndTheDirectory() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] noise = new byte[1_000_000];
        new Random(1).nextBytes(noise);
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : List.of("before", "dir/wanted", "after")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.contains("/") ? "text".getBytes(UTF_8) : noise);
            }
        }
        String id = "cd".repeat(32);
        node.on(
                        "GET " + CapsuleApi.find(id).target(),
                        200,
                        "{\"capsuleId\":\"%s\",\"length\":%d}".formatted(id, bytes.size()))
                .onBytes("GET capsules/" + id + "/content?fetch=true", bytes.toByteArray());

        done(mesh("get", id + "/dir/wanted", "-o", work.toString()));

        assertThat(tree(work)).containsExactly("wanted=text");
        assertThat(node.rangeBytes()).isBetween(1L, 2 * 65_536L);
        assertFails(mesh("get", id + "/missing", "-o", "-"), 66, "no file missing");
    }

    @Test
    void aSubstituteIsReported() throws IOException {
        serveFolder(1, "a".repeat(300) + ".txt=x");

        Ran ran = done(get());

        assertThat(ran.err())
                .contains("is saved as \"" + tree(out()).getFirst().replace("=x", "\""), "the name is too long");
    }
}
