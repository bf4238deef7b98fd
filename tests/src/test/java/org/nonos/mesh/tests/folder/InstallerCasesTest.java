package org.nonos.mesh.tests.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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

    @ParameterizedTest
    @ValueSource(strings = {"d/main.js=edited", "d/main.js="})
    void damagedCodeIsSavedAsideAndRepaired(String damage) throws Exception {
        install("d/main.js=1");
        write(out(), damage);
        write(out(), "app.log=line");
        write(out(), "photo=mine");
        install("d/main.js=1");
        assertThat(content()).isEqualTo("app.log=line d/main.js=1 photo=mine");
        assertThat(content(work)).containsPattern("/kept/[^ ]*/" + damage);
        assertThat(hooked).hasSize(declared ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d/state=edited", "d=edited", "d/state/x=edited", "d/added=mine"})
    void whatMayBeDataStaysAndKeepsTheNextReleaseOut(String written) throws Exception {
        install("d/state=1", "main.js=1");
        if (!written.contains("added")) {
            FileTrees.delete(out().resolve("d"));
        }
        write(out(), written);
        write(out(), "main.js=damaged");
        install("d/state=1", "main.js=1");
        assertThat(notes).anyMatch(it -> it.contains("holds data"));
        assertThatThrownBy(() -> install("d/state=1", "main.js=2")).hasMessageContaining("would leave the data");
        assertThat(content()).contains(written, "main.js=1");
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
    void oldReleasesAreDeletedButTheirLogsAndForeignFoldersAreNot() throws Exception {
        Files.createDirectories(work.resolve("current.releases/1-00000000"));
        for (int version = 1; version <= 110; version++) {
            install("a=" + version);
            if (version == 1) {
                write(out(), "app.log=line");
            }
        }
        assertThat(content()).isEqualTo("a=110");
        assertThat(content(work)).containsPattern("/kept/[^ ]*/app.log=line");
        assertThat(work.resolve("current.releases").toFile().list())
                .hasSize(103)
                .contains("1-00000000");
    }
}
