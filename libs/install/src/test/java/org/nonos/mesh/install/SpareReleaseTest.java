package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.wire.Hashes;

/** Installs real archives. Each file is given as {@code path=content}, and the fourth release is the first that finds a spare. */
@DisabledOnOs(OS.WINDOWS)
class SpareReleaseTest {

    @TempDir
    Path root;

    private DeclaredFolder folder;
    private Path spare;
    private int number;

    @BeforeEach
    void installThreeReleases() throws Exception {
        folder = new DeclaredFolder(root, _ -> {});
        spare = install("lib/same=same", "main=1");
        install("lib/same=same", "main=2");
        install("lib/same=same", "main=3");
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

    private Path installFourth() throws Exception {
        return install("lib/same=same", "main=4").resolve("lib/same");
    }

    private static Object inodeOf(Path path) throws IOException {
        return Files.getAttribute(path, "unix:ino");
    }

    @Test
    void anUnchangedFileIsMovedAndGetsANewTime() throws Exception {
        FileTime old = FileTime.fromMillis(1_000);
        Files.setLastModifiedTime(spare.resolve("lib/same"), old);
        Object inode = inodeOf(spare.resolve("lib/same"));
        Path same = installFourth();
        assertThat(inodeOf(same)).isEqualTo(inode);
        assertThat(Files.getLastModifiedTime(same)).isGreaterThan(old);
        assertThat(Files.getAttribute(same, "unix:nlink")).isEqualTo(1);
        assertThat(spare).doesNotExist();
    }

    @Test
    void aFileThatIsKnownByItsDigestIsNotRead() throws Exception {
        Object inode = inodeOf(spare.resolve("lib/same"));
        byte[] archive = zip("lib/same=same", "main=4");
        byte[] digests = FileDigests.encode(ArchiveBytes.of(archive));
        // Reading the first member would now fail, because its header is damaged.
        archive[26]++;
        folder.close();
        try (FollowedFolder followed = FollowedFolder.atomic(root.resolve("current"), InstantSource.system())) {
            AtomicFolder files =
                    new AtomicFolder(followed, new ReleaseFolder(followed, Optional.empty()), _ -> false, _ -> {});
            files.stage(
                    new ReadJsonBuilder()
                            .zoneId("declared")
                            .version("0")
                            .contentId("ab".repeat(32))
                            .build(),
                    new CapsuleContent("app.zip", ArchiveBytes.of(archive)).withDigests(() -> digests));
            assertThat(inodeOf(files.candidate().orElseThrow().resolve("lib/same")))
                    .isEqualTo(inode);
        }
    }

    @Test
    void aHundredReleasesKeepThreeFolders() throws Exception {
        for (int release = 4; release <= 100; release++) {
            install(release % 7 == 0 ? "lib=file" : "lib/same=same", "main=" + release % 3, "only" + release + "=new");
            assertThat(root.resolve("current.releases").toFile().list()).hasSize(3);
        }
    }

    @Test
    void anEditThatKeepsSizeAndTimeDoesNotReachTheRelease() throws Exception {
        Path file = spare.resolve("lib/same");
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, "evil"), time);
        assertThat(installFourth()).hasContent("same");
    }

    @Test
    void aFileWithAnotherNameIsNotTaken() throws Exception {
        Path other = Files.createLink(root.resolve("backup"), spare.resolve("lib/same"));
        Path same = installFourth();
        Files.writeString(other, "edit");
        assertThat(same).hasContent("same");
    }

    @Test
    void aFileThatOthersCouldWriteIsNotTaken() throws Exception {
        Object inode = inodeOf(spare.resolve("lib/same"));
        UnixModes.set(spare.resolve("lib/same"), 0666);
        Path same = installFourth();
        assertThat(inodeOf(same)).isNotEqualTo(inode);
        assertThat(UnixModes.of(same) & 0002).isZero();
    }

    @Test
    void nothingIsTakenFromBehindALink() throws Exception {
        Path outside = Files.move(spare.resolve("lib"), root.resolve("outside"));
        Files.createSymbolicLink(spare.resolve("lib"), outside);
        installFourth();
        assertThat(outside.resolve("same")).hasContent("same");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFolderStaysAsItIsWhileAProgramUsesIt() throws Exception {
        Process program = new ProcessBuilder("cat")
                .directory(spare.resolve("lib").toFile())
                .start();
        try {
            installFourth();
            install("main=5");
            assertThat(spare.resolve("lib/same")).hasContent("same");
            assertThat(spare.resolve("main")).hasContent("1");
        } finally {
            program.destroyForcibly().waitFor();
        }
        install("main=6");
        assertThat(spare).doesNotExist();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aWriteThroughAnOpenFileReachesNoOtherRelease() throws Exception {
        try (OutputStream open = Files.newOutputStream(spare.resolve("lib/same"), StandardOpenOption.APPEND)) {
            Path same = installFourth();
            open.write('!');
            assertThat(same).hasContent("same");
        }
    }
}
