package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.install.unpack.BufferedArchive;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Installs real archives. Each file is given as {@code path=content}. */
@DisabledOnOs(OS.WINDOWS)
class UnchangedFilesTest {

    @TempDir
    Path root;

    private DeclaredFolder folder;
    private Path first;
    private int number;

    @BeforeEach
    void installFirst() throws Exception {
        folder = new DeclaredFolder(root, _ -> {});
        first = install("lib/same.js=same", "main=1", "state.json=0");
    }

    @AfterEach
    void close() throws IOException {
        folder.close();
    }

    private static byte[] zip(String... files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String file : files) {
                zip.putNextEntry(new ZipEntry(file.substring(0, file.indexOf('='))));
                zip.write(file.substring(file.indexOf('=') + 1).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private Path install(String... files) throws Exception {
        byte[] archive = zip(files);
        folder.show(Hashes.sha256(new byte[++number]), () -> new CapsuleContent("app.zip", ArchiveBytes.of(archive)));
        Path release = root.resolve("current").toRealPath();
        for (String file : files) {
            assertThat(release.resolve(file.substring(0, file.indexOf('='))))
                    .hasContent(file.substring(file.indexOf('=') + 1));
        }
        try (Stream<Path> all = Files.walk(release)) {
            assertThat(all.filter(Files::isRegularFile)).hasSize(files.length);
        }
        return release;
    }

    private Path installNext() throws Exception {
        return install("lib/same.js=same", "main=4").resolve("lib/same.js");
    }

    private static Object inodeOf(Path path) throws IOException {
        return Files.getAttribute(path, "unix:ino");
    }

    @Test
    void anUnchangedFileIsSharedAndStaysInTheOldRelease() throws Exception {
        Path same = installNext();
        assertThat(inodeOf(same)).isEqualTo(inodeOf(first.resolve("lib/same.js")));
    }

    @Test
    void aRepairAlsoReachesTheOldReleasesThatShareTheFile() throws Exception {
        Files.delete(Files.writeString(installNext(), "edit"));
        byte[] archive = zip("lib/same.js=same", "main=4");
        folder.stage(Hashes.sha256(new byte[number]), () -> new CapsuleContent("app.zip", ArchiveBytes.of(archive)));
        assertThat(first.resolve("lib/same.js")).hasContent("same");
    }

    @Test
    void aDatabaseHasOnlyOneRealPath() throws Exception {
        String database = "shop.db=" + "SQLite format 3\0".repeat(32);
        Path second = install(database, "main=2");
        assertThat(inodeOf(install(database, "main=3").resolve("shop.db")))
                .isNotEqualTo(inodeOf(second.resolve("shop.db")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Retention.MAX_RELEASES + 3})
    void aFileThatIsKnownByItsDigestIsNotRead(int earlier) throws Exception {
        for (int release = 0; release < earlier; release++) {
            install("lib/same.js=same", "main=r" + release);
        }
        byte[] archive = zip("lib/same.js=same", "main=4");
        byte[] digests = FileDigests.encode(ArchiveBytes.of(archive));
        // Reading the first member would now fail, because its header is damaged.
        archive[26]++;
        assertThat(inodeOfStaged(
                        new CapsuleContent("app.zip", ArchiveBytes.of(archive)).withDigests(() -> digests), false))
                .isEqualTo(inodeOf(root.resolve("current/lib/same.js")));
        assertThat(root.resolve("current.releases").toFile().list())
                .hasSize(Math.min(earlier, Retention.MAX_RELEASES + 1) + 2);
    }

    @Test
    void aCheckCannotReachTheRunningRelease() throws Exception {
        assertThat(inodeOfStaged(
                        new CapsuleContent("app.zip", ArchiveBytes.of(zip("lib/same.js=same", "main=4"))), true))
                .isNotEqualTo(inodeOf(first.resolve("lib/same.js")));
    }

    private Object inodeOfStaged(VersionSource content, boolean checked) throws Exception {
        folder.close();
        try (FollowedFolder followed = FollowedFolder.atomic(root.resolve("current"), InstantSource.system())) {
            AtomicFolder files = new AtomicFolder(
                    followed,
                    new ReleaseFolder(followed, Optional.empty()),
                    new AtomicFolder.Terms(
                            (_, _) -> false, false, new PersistedPaths(followed, List.of()), checked, true),
                    _ -> {});
            files.stage(
                    new ReadJsonBuilder()
                            .zoneId("declared")
                            .version("0")
                            .contentId("ab".repeat(32))
                            .readId("")
                            .kind("")
                            .path("")
                            .build(),
                    content);
            return inodeOf(files.candidate().orElseThrow().resolve("lib/same.js"));
        }
    }

    /** Nothing shows the follow that a program in another container runs from the first release. */
    @Test
    @Tag("slow")
    void anUnseenProgramKeepsItsFilesThroughLaterReleases() throws Exception {
        for (int release = 2; release <= 20; release++) {
            install(release % 7 == 0 ? "lib=file" : "lib/same.js=same", "main=" + release);
        }
        assertThat(first.resolve("lib/same.js")).hasContent("same");
        assertThat(first.resolve("main")).hasContent("1");
    }

    @Test
    void anEditThatKeepsSizeAndTimeDoesNotReachTheRelease() throws Exception {
        Path file = first.resolve("lib/same.js");
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, "evil"), time);
        assertThat(installNext()).hasContent("same");
    }

    @Test
    void aFileThatOthersCouldWriteIsNotTaken() throws Exception {
        Object inode = inodeOf(first.resolve("lib/same.js"));
        UnixModes.set(first.resolve("lib/same.js"), 0666);
        Path same = installNext();
        assertThat(inodeOf(same)).isNotEqualTo(inode);
        assertThat(UnixModes.of(same) & 0002).isZero();
    }

    @Test
    void nothingIsTakenFromBehindALink() throws Exception {
        Path second = install("lib.js/same.js=same");
        Path outside = Files.move(second.resolve("lib.js"), root.resolve("outside"));
        Files.createSymbolicLink(second.resolve("lib.js"), outside);
        Path staged = root.resolve("current.releases/3-00000000/lib.js/same.js");
        byte[] archive = zip("lib.js/same.js=same", "main=3");
        folder.stage(Bytes32.ZERO, () -> new CapsuleContent("app.zip", ArchiveBytes.of(archive)));
        assertThat(inodeOf(staged)).isNotEqualTo(inodeOf(outside.resolve("same.js")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    void aFullDiskNeverCostsAProgramItsFolder(boolean startedThroughLink) throws Exception {
        Process program = (startedThroughLink
                        ? new ProcessBuilder("sh", "-c", "read line", "current/main")
                        : new ProcessBuilder("cat")
                                .directory(first.resolve("lib").toFile()))
                .start();
        try {
            install("main=2");
            fillDisk();
            assertThat(first.resolve("lib/same.js")).hasContent("same");
        } finally {
            program.destroyForcibly().waitFor();
        }
        fillDisk();
        assertThat(first).doesNotExist();
    }

    private void fillDisk() {
        CapsuleContent huge = new CapsuleContent("app.jar", new BufferedArchive((_, _, _) -> {}, 1L << 60, 1));
        assertThatThrownBy(() -> folder.stage(Bytes32.ZERO, () -> huge)).hasMessageContaining("room for two versions");
    }
}
