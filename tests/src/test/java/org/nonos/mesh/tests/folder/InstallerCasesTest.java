package org.nonos.mesh.tests.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.install.CapsuleContent;
import org.nonos.mesh.install.DeclaredFolder;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Runs one table of cases against the folder of {@code mesh follow --atomic}, and against a folder that the settings declare. */
@DisabledOnOs(OS.WINDOWS)
@ParameterizedClass(name = "declared: {0}")
@ValueSource(booleans = {false, true})
class InstallerCasesTest extends WithFakeReleases {
    @Parameter
    boolean declared;

    private final Map<List<String>, String> ids = new HashMap<>();

    @Override
    Path out() {
        return work.resolve("current");
    }

    /** Each call is a new run of the command or the node. */
    private void install(String... files) throws Exception {
        String id = ids.computeIfAbsent(List.of(files), _ -> release(files));
        point(id);
        atomic = true;
        if (!declared) {
            succeeds(List.of());
            return;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String file : files) {
                zip.putNextEntry(new ZipEntry(file.split("=")[0]));
                zip.write(file.split("=")[1].getBytes(UTF_8));
            }
        }
        Supplier<CapsuleContent> content = () -> {
            host.fetched.add(id);
            return new CapsuleContent("app.folder.zip", ArchiveBytes.of(bytes.toByteArray()));
        };
        try (DeclaredFolder folder = new DeclaredFolder(work, notes::add)) {
            Bytes32 capsule = Bytes32.parseHex(id).asOptional().orElseThrow();
            folder.stage(capsule, content);
            folder.show(capsule, content);
        }
    }

    @Test
    void aReaderCanFinishTheReplacedRelease() throws Exception {
        install("a=1", "d/b=1");
        Path reading = out().toRealPath();
        install("a=2");
        assertThat(content()).isEqualTo("a=2");
        assertThat(content(reading)).isEqualTo("a=1 d/b=1");
        assertThat(Files.readSymbolicLink(out())).isRelative();
    }

    @Test
    void aRestartReadsNoCapsuleAndKeepsTheFolder() throws Exception {
        install("a=1");
        Path first = out().toRealPath();
        install("a=1");
        assertThat(out().toRealPath()).isEqualTo(first);
        assertThat(host.fetched).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"current/d/b", "current/d", "current", "current.releases"})
    void whateverIsDeletedComesBack(String path) throws Exception {
        install("a=1", "d/b=1");
        FileTrees.delete(work.resolve(path));
        install("a=1", "d/b=1");
        assertThat(content()).isEqualTo("a=1 d/b=1");
    }

    @Test
    void aFileThatHasDecayedIsSavedAsideAndRepaired() throws Exception {
        install("d/main.js=1", "other=1");
        Path file = out().resolve("d/main.js");
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, "?"), time);
        Files.delete(out().resolve("other"));
        write(out(), "photo=mine");
        install("d/main.js=1", "other=1");
        assertThat(content()).isEqualTo("d/main.js=1 other=1 photo=mine");
        assertThat(content(work)).containsPattern("/kept/[^ ]*/d/main.js=[?]");
        assertThat(hooked).hasSize(declared ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d/page.html=edited", "d=edited", "d/page.html/x=edited"})
    void aChangedFileComesAlongUntilAReleaseChangesItToo(String written) throws Exception {
        install("d/page.html=1", "main.js=1");
        FileTrees.delete(out().resolve("d"));
        write(out(), written);
        install("d/page.html=1", "main.js=1");
        assertThat(notes).anyMatch(it -> it.contains("were changed here"));
        install("d/page.html=1", "main.js=2");
        assertThat(content()).isEqualTo(written + " main.js=2");

        assertThatThrownBy(() -> install("d/page.html=2", "main.js=3")).hasMessageContaining("other content");
        assertThat(content()).isEqualTo(written + " main.js=2");
        FileTrees.delete(out().resolve("d"));
        install("d/page.html=2", "main.js=3");
        assertThat(content()).isEqualTo("d/page.html=2 main.js=3");
    }

    @Test
    void anUndoGivesTheChangedFilesALaterSecond() throws Exception {
        install("page=good", "style=1");
        write(out(), "app.log=line");
        install("page=bad", "style=1");
        long badSeconds = Files.getLastModifiedTime(out().resolve("page")).to(TimeUnit.SECONDS);
        install("page=good", "style=1");
        assertThat(content()).isEqualTo("app.log=line page=good style=1");
        assertThat(Files.getLastModifiedTime(out().resolve("page")).to(TimeUnit.SECONDS))
                .isGreaterThan(badSeconds);
    }

    @Test
    @Tag("slow")
    void oldReleasesAreDeletedButTheApplicationsFilesAndForeignFoldersAreNot() throws Exception {
        Files.createDirectories(work.resolve("current.releases/1-00000000"));
        for (int version = 1; version <= 110; version++) {
            install("a=" + version);
            if (version == 1) {
                write(out(), "app.log=line");
            }
        }
        assertThat(content()).isEqualTo("a=110 app.log=line");
        assertThat(content(work)).doesNotContain("/kept/");
        assertThat(work.resolve("current.releases").toFile().list())
                .hasSize(103)
                .contains("1-00000000");
    }
}
