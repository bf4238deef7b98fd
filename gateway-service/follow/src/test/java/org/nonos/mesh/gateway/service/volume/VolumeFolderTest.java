package org.nonos.mesh.gateway.service.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

@DisabledOnOs(OS.WINDOWS)
class VolumeFolderTest {

    @TempDir
    Path volume;

    private Path root;
    private Path current;
    private VolumeFolder folder;
    private long freeBytes = Long.MAX_VALUE;
    private int reads;

    @BeforeEach
    void open() {
        root = volume.resolve("apps/shop");
        current = root.resolve("current");
        folder = new VolumeFolder(root, () -> freeBytes);
    }

    @AfterEach
    void close() throws IOException {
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

    private Bytes32 stage(String name, byte[] bytes) throws IOException {
        Bytes32 id = Hashes.sha256(bytes);
        folder.stage(id, () -> {
            reads++;
            return new CapsuleContent(name, ArchiveBytes.of(bytes));
        });
        return id;
    }

    private void install(String text) throws IOException {
        folder.show(stage("shop", zip(text, "a", "lib/b")));
    }

    private String[] versions() {
        return root.resolve("current.releases").toFile().list();
    }

    @Test
    void readersSeeAVersionOnlyAfterTheSwitchAndCanFinishTheOldOne() throws IOException {
        install("one");
        Path reading = current.toRealPath();
        Bytes32 next = stage("shop.zip", zip("two", "a"));
        install("one");
        assertThat(current.resolve("a")).hasContent("one");

        folder.show(next);

        assertThat(current.toFile().list()).containsExactly("a");
        assertThat(current.resolve("a")).hasContent("two");
        assertThat(reading.resolve("lib/b")).hasContent("one");
        assertThat(Files.readSymbolicLink(current)).isRelative();
    }

    @Test
    void aRestartKeepsTheFolderAndAnUndoGetsANewOne() throws IOException {
        install("one");
        Files.writeString(current.resolve("added"), "");
        install("two");
        close();
        open();
        install("two");
        assertThat(reads).isEqualTo(2);

        install("one");
        assertThat(current.resolve("a")).hasContent("one");
        assertThat(current.resolve("added")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aHundredVersionsLeaveThreeAndSpareForeignFiles() throws IOException {
        Files.createDirectories(root.resolve("current.releases/1-00000000"));
        for (int version = 1; version <= 100; version++) {
            install("version " + version);
        }

        assertThat(current.resolve("a")).hasContent("version 100");
        assertThat(versions()).hasSize(4).contains("1-00000000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"current/lib", "current", "current.releases", ".mesh-node", ""})
    void whateverIsDeletedComesBack(String path) throws IOException {
        install("one");
        FileTrees.delete(root.resolve(path));
        install("one");

        assertThat(current.resolve("lib/b")).hasContent("one");
    }

    @Test
    void anEditIsUndone() throws IOException {
        install("one");
        Files.writeString(current.resolve("a"), "edited");
        install("one");

        assertThat(current.resolve("a")).hasContent("one");
    }

    @Test
    void aFullVolumeCostsTheOldVersionButNeverTheCurrentOne() throws IOException {
        install("one");
        install("two");
        freeBytes = 100;

        assertThatThrownBy(() -> install("three")).hasMessageContaining("room for two versions");
        assertThat(current.resolve("a")).hasContent("two");
        assertThat(versions()).hasSize(1);
    }

    @Test
    void archivesThatCannotBeUnpackedLeaveTheCurrentVersion() throws IOException {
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
    void aJarStaysOneFileInsideTheFolder(String name, String file) throws IOException {
        byte[] jar = zip("code", "Main.class");
        folder.show(stage(name, jar));

        assertThat(current.resolve(file)).hasBinaryContent(jar);
    }

    @Test
    void aSecondWriterAndARealFolderAtTheLinkAreRefused() throws IOException {
        install("one");
        try (VolumeFolder _ = folder) {
            open();
            assertThatThrownBy(() -> install("two")).hasMessageContaining("another node");
        }
        Files.delete(current);
        Files.createDirectory(current);
        assertThatThrownBy(() -> install("two")).hasMessageContaining("no symbolic link");
    }
}
