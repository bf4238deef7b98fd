package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nonos.mesh.ctl.publish.TestTrees.build;
import static org.nonos.mesh.ctl.publish.TestTrees.describe;
import static org.nonos.mesh.ctl.publish.TestTrees.unpack;
import static org.nonos.mesh.ctl.publish.TestTrees.zip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;

/** Installs releases with links, bytecode and groups in place. */
class ReleaseTreesTest {
    private static final List<String> KINDS = List.of(
            "a=1 z/f=2",
            "a/d/f=1 a/f=1 z/f=2",
            "a>z z/f=2",
            "a>../outside z/f=2",
            "a>../outside/f z/f=2",
            "a>gone z/f=2",
            "z/f=2");

    @TempDir
    Path work;

    private Path live;
    private FollowedFolder folder;
    private ReleaseFolder release;
    private int version;
    private int stepsToCrash = -1;

    private record Zipped(String tree) implements VersionSource {
        @Override
        public Optional<List<EntryJson>> entries() {
            return Optional.empty();
        }

        @Override
        public void download(Part part, Staging staging) throws IOException {
            staging.discard();
            unpack(zip(tree), staging.createContent(), true);
        }
    }

    @BeforeEach
    void open() throws IOException {
        live = work.resolve("live");
        folder = new FollowedFolder(live, InstantSource.system(), _ -> {}, () -> {
            if (stepsToCrash-- == 0) {
                throw new IllegalStateException("crash");
            }
        });
        release = new ReleaseFolder(folder, Optional.empty());
    }

    @AfterEach
    void close() throws IOException {
        folder.close();
    }

    private void stage(String tree) throws Exception {
        String id = String.valueOf(++version);
        release.stage(
                new ReadJsonBuilder()
                        .readId("read")
                        .kind("capsule")
                        .target(id)
                        .zoneId("zone")
                        .version(id)
                        .confirmed(true)
                        .contentId(id)
                        .entries(1)
                        .path("")
                        .build(),
                new Zipped(tree));
    }

    private void install(String tree) throws Exception {
        stage(tree);
        assertThat(release.commit(false).kept()).isEmpty();
        assertThat(describe(live)).isEqualTo(tree);
        assertThat(release.verify(true)).isTrue();
    }

    @Test
    @Tag("slow")
    void aPathChangesFromAnyKindToAnyOtherAndTheOutsideIsUntouched() throws Exception {
        String others = "__pycache__/m.pyc=1 d/f/g=1 f=1";
        Path outside = build(work.resolve("outside"), others);
        UnixModes.set(outside.resolve("f"), 0666);
        for (String from : KINDS) {
            for (String to : KINDS) {
                install(from);
                install(to);
            }
        }
        assertThat(describe(outside)).isEqualTo(others);
        assertThat(UnixModes.of(outside.resolve("f"))).isEqualTo(0666);
    }

    @Test
    @Tag("slow")
    void anInterruptedSwitchFromAFolderToALinkIsFinished() throws Exception {
        Path outside = build(work.resolve("outside"), "f=1");
        for (int step = 0; step < 7; step++) {
            install("a/f=1 b>../outside");
            stage("a>../outside b/f=2");
            stepsToCrash = step;
            assertThatThrownBy(() -> release.commit(false)).hasMessage("crash");
            if (FileTrees.isRealFolder(live.resolve("a"))) {
                build(live, "a/__pycache__/f.pyc=late");
            }
            folder.recover();

            assertThat(describe(live)).isEqualTo("a>../outside b/f=2");
            assertThat(describe(outside)).isEqualTo("f=1");
        }
    }

    @Test
    void aLinkThatWasPointedElsewhereIsAnEdit() throws Exception {
        install("a=1 b=1 c>a");
        Files.delete(live.resolve("c"));
        build(live, "c>b");

        assertThatThrownBy(() -> release.verify(false)).hasMessageContaining("installation: c.");
        assertThatThrownBy(() -> stage("a=2 c>a")).hasMessageContaining("installation: c.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bytecodeBlocksNothingAndDoesNotOutliveItsRelease(boolean proved) throws Exception {
        release = new ReleaseFolder(folder, proved ? Optional.of((_, _) -> false) : Optional.empty());
        String first = "__pycache__/a.pyc=1 __pycache__/b.pyc=1 __pycache__/c.pyc=1 old/m.py=1";
        String written = "__pycache__/a.pyc=local old/__pycache__/m.pyc=local";
        install(first);
        build(live, written);
        Files.delete(live.resolve("__pycache__/b.pyc"));

        assertThat(release.verify(false)).isTrue();
        assertThat(describe(live)).contains(written.split(" ", -1));
        assertThat(release.verify(true)).isTrue();
        assertThat(describe(live).contains("local")).isEqualTo(!proved);

        build(live, written);
        stage(first);
        assertThat(release.candidate()).isEmpty();
        install("__pycache__/a.pyc=2");
        assertThat(live.resolve("old")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__pycache__>..", "__pycache__/m.pyc>../../m.pyc", "__pycache__/m.py=1", "m.pyc=1"})
    void whatOnlyLooksLikeBytecodeIsNotCoveredByAProof(String added) throws Exception {
        release = new ReleaseFolder(folder, Optional.of((_, _) -> false));
        install("m.py=1");
        build(live, added);

        assertThatThrownBy(() -> release.verify(true)).hasMessageContaining("proof does not cover");
    }

    @Test
    void whatACheckAddsIsNotInstalledAndWhatItEditsIsNoticed() throws Exception {
        stage("__pycache__/m.pyc=1 m.py=1");
        build(release.candidate().orElseThrow(), "__pycache__/m.pyc=2 logs/a=1 up>..");
        assertThat(release.isCandidateIntact()).isTrue();
        release.commit(false);
        assertThat(describe(live)).isEqualTo("m.py=1");

        stage("m.py=2");
        build(release.candidate().orElseThrow(), "m.py=3");
        assertThat(release.isCandidateIntact()).isFalse();
    }

    @Test
    void getReplacesLinksAndFilesWithoutFollowingEither() throws IOException {
        Path outside = build(work.resolve("outside"), "f=1");
        UnixModes.set(outside.resolve("f"), 0666);
        Path out = build(work.resolve("out"), "a>../outside b=1 d/own=1");
        get("a/f=2 b>" + outside + "/f", out);

        assertThatThrownBy(() -> get("d>" + outside, out)).hasMessageContaining("in the way");
        assertThat(describe(out)).isEqualTo("a/f=2 b>" + outside + "/f d/own=1");
        assertThat(describe(outside)).isEqualTo("f=1");
        assertThat(UnixModes.of(outside.resolve("f"))).isEqualTo(0666);
    }

    private static void get(String tree, Path out) throws IOException {
        Destination destination = Destination.of(out, "", true, true);
        try (Staging staging = destination.stage()) {
            destination.commit(staging, unpack(zip(tree), staging.createContent(), true));
        }
    }

    @Test
    void filesGetTheGroupOfTheirSetgidFolderOrOfTheirPredecessor() throws Exception {
        assumeTrue(Files.getAttribute(work, "unix:uid").equals(0), "only root may choose any group");
        UnixGroups.makeSetgid(Files.setAttribute(Files.createDirectory(live), "unix:gid", 4_001));
        install("a=1 d/f=1 e/f=1");
        Files.setAttribute(live.resolve("a"), "unix:gid", 4_002);
        Files.setAttribute(live.resolve("e"), "unix:gid", 4_003);
        Object outerGroup = Files.getAttribute(work, "unix:gid");
        install("a=2 d/f=2 e/new/f=2 e/up>" + work);

        assertThat(List.of("d/f", "a", "e/new/f", "e/up"))
                .map(name -> Files.getAttribute(live.resolve(name), "unix:gid"))
                .containsExactly(4_001, 4_002, 4_003, outerGroup);
        assertThat(UnixGroups.inheritedIn(live.resolve("d"))).hasValue(4_001);
        assertThat(UnixGroups.inheritedIn(live.resolve("e/new"))).hasValue(4_003);
    }
}
