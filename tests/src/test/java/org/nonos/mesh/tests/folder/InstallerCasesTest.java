package org.nonos.mesh.tests.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
    @ValueSource(strings = {"d/main=edited", "d=edited", "d/main/x=edited"})
    void damageIsSavedAsideAndRepaired(String damage) throws Exception {
        install("d/main=1");
        FileTrees.delete(out().resolve("d"));
        write(out(), damage);
        write(out(), "app.log=line");
        install("d/main=1");
        assertThat(content()).isEqualTo("d/main=1");
        assertThat(content(work)).contains(damage, "app.log=line");
        assertThat(hooked).hasSize(declared ? 0 : 1);
    }

    @Test
    void anUndoGivesExactlyTheReleaseWithALaterSecond() throws Exception {
        install("page=good", "style=1");
        write(out(), "app.log=line");
        install("page=bad", "style=1");
        long badSeconds = Files.getLastModifiedTime(out().resolve("page")).to(TimeUnit.SECONDS);
        install("page=good", "style=1");
        assertThat(content()).isEqualTo("page=good style=1");
        assertThat(Files.getLastModifiedTime(out().resolve("page")).to(TimeUnit.SECONDS))
                .isGreaterThan(badSeconds);
    }

    @Test
    @Tag("slow")
    void aHundredReleasesLeaveThreeAndSpareForeignFolders() throws Exception {
        Files.createDirectories(work.resolve("current.releases/1-00000000"));
        for (int version = 1; version <= 100; version++) {
            install("a=" + version);
        }
        assertThat(content()).isEqualTo("a=100");
        assertThat(work.resolve("current.releases").toFile().list()).hasSize(4).contains("1-00000000");
    }
}
