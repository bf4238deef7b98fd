package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.install.unpack.BufferedArchive;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

@DisabledOnOs(OS.WINDOWS)
class DeclaredFolderTest {

    @TempDir
    Path volume;

    private Path root;
    private Path current;
    private DeclaredFolder folder;

    @BeforeEach
    void open() {
        root = volume.resolve("apps/shop");
        current = root.resolve("current");
        folder = new DeclaredFolder(root, _ -> {});
    }

    @AfterEach
    void close() throws Exception {
        folder.close();
    }

    private static byte[] zip(String text, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                ZipEntry entry = new ZipEntry(name);
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(text.getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private Bytes32 stage(String name, byte[] bytes) throws Exception {
        Bytes32 id = Hashes.sha256(bytes);
        folder.stage(id, () -> new CapsuleContent(name, ArchiveBytes.of(bytes)));
        return id;
    }

    private void show(Bytes32 id) throws Exception {
        folder.show(id, () -> {
            throw new AssertionError("the version was staged");
        });
    }

    private void install(String text) throws Exception {
        show(stage("shop", zip(text, "a", "lib/b")));
    }

    private String[] versions() {
        return root.resolve("current.releases").toFile().list();
    }

    @Test
    void readersSeeAVersionOnlyAfterTheSwitchAndCanFinishTheOldOne() throws Exception {
        install("one");
        Path reading = current.toRealPath();
        Bytes32 next = stage("shop.zip", zip("two", "a"));
        install("one");
        assertThat(current.resolve("a")).hasContent("one");

        show(next);

        assertThat(current.toFile().list()).containsExactly("a");
        assertThat(current.resolve("a")).hasContent("two");
        assertThat(reading.resolve("lib/b")).hasContent("one");
        assertThat(Files.readSymbolicLink(current)).isRelative();
    }

    @Test
    void aFullVolumeCostsTheOldVersionButNeverTheCurrentOne() throws Exception {
        install("one");
        install("two");
        CapsuleContent huge = new CapsuleContent("app.jar", new BufferedArchive((_, _, _) -> {}, 1L << 60, 1));
        assertThatThrownBy(() -> folder.stage(Bytes32.ZERO, () -> huge)).hasMessageContaining("room for two versions");
        assertThat(current.resolve("a")).hasContent("two");
        assertThat(versions()).hasSize(1);
    }

    @Test
    void archivesThatCannotBeUnpackedLeaveTheCurrentVersion() throws Exception {
        install("one");

        assertThatThrownBy(() -> stage("shop.zip", zip("x", "../../../escaped")))
                .isInstanceOf(ZipException.class);
        assertThatThrownBy(() -> stage("shop.zip", new byte[99])).isInstanceOf(ZipException.class);
        assertThatThrownBy(() -> stage("shop.tar.gz", new byte[9])).hasMessageContaining("a folder or a ZIP file");
        assertThat(current.resolve("a")).hasContent("one");
        assertThat(versions()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"app.jar,app.jar", "../../app.jar,.._.._app.jar"})
    void aJarStaysOneFileInsideTheFolder(String name, String file) throws Exception {
        byte[] jar = zip("code", "Main.class");
        show(stage(name, jar));

        assertThat(current.resolve(file)).hasBinaryContent(jar);
    }

    @Test
    void aSecondWriterAndARealFolderAtTheLinkAreRefused() throws Exception {
        install("one");
        try (DeclaredFolder _ = folder) {
            open();
            assertThatThrownBy(() -> install("two")).hasMessageContaining("another node");
        }
        Files.delete(current);
        Files.createDirectory(current);
        assertThatThrownBy(() -> install("two")).hasMessageContaining("no symbolic link");
    }

    @Test
    void anEmptiedVolumeIsFilledAgain() throws Exception {
        install("one");
        FileTrees.delete(root);
        install("one");
        assertThat(current.resolve("lib/b")).hasContent("one");
    }

    @Test
    void theFoldersOfAnEarlierReleaseAreReplacedAndThenDeleted() throws Exception {
        for (String name : List.of("1-00000001", "2-00000002")) {
            Files.writeString(
                    Files.createDirectories(root.resolve("current.releases/" + name))
                            .resolve("a"),
                    name);
            Files.writeString(
                    Files.createDirectories(root.resolve(".mesh-node")).resolve(name), "");
        }
        Files.createSymbolicLink(current, Path.of("current.releases/2-00000002"));
        install("one");
        assertThat(current.resolve("a")).hasContent("one");
        assertThat(versions()).hasSize(2).contains("2-00000002");
        install("two");
        assertThat(versions()).hasSize(2).doesNotContain("2-00000002");
        assertThat(root.resolve(".mesh-node")).doesNotExist();
    }
}
