package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.SystemPaths;

/** What get, follow and capsules promise on every file system. */
abstract class OnAnyDisk {
    /** Empty. */
    abstract Path folder() throws IOException;

    /** Those of {@link #onlyWhatTheDiskCannotHoldIsRenamed} that it cannot hold. */
    abstract List<String> refused();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("names.seeds", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("slow")
    void nothingLeavesTheTargetOrVanishesAndEachWayGivesTheSameNames(long seed) throws Exception {
        Path work = folder();
        OddTree tree = new OddTree(seed);
        for (int version = 0; version < 3; version++) {
            tree.change();
            assertThat(follow(tree, work.resolve("fol")).kept()).isEmpty();
            assertThat(contents(work.resolve("fol")).values()).containsExactlyInAnyOrderElementsOf(tree.texts.values());
        }
        assertThat(follow(tree, work.resolve("fol")).updated()).isFalse();
        get(tree, work.resolve("get"));
        tree.writeZip(work.resolve("zip"));
        Archive.unpack(work.resolve("zip"), work.resolve("cap"), false, false, _ -> {});

        assertThat(contents(work.resolve("get")))
                .isEqualTo(contents(work.resolve("fol")))
                .isEqualTo(contents(work.resolve("cap")));
        try (Stream<Path> beside = Files.list(work)) {
            assertThat(beside.map(it -> it.getFileName().toString().replaceAll("\\p{XDigit}{16}", "")))
                    .containsExactlyInAnyOrder("fol", "get", "zip", "cap", ".mesh-follow-");
        }
    }

    @Test
    void onlyWhatTheDiskCannotHoldIsRenamed() throws IOException {
        OddTree tree = new OddTree(1);
        List.of("10:30", "NUL", "README", "Readme", "plain").forEach(name -> tree.texts.put(name, name));
        Path out = folder().resolve("out");
        get(tree, out);
        get(tree, out);

        assertThat(contents(out).entrySet())
                .hasSize(5)
                .filteredOn(it -> !it.getKey().equals(it.getValue()))
                .map(Map.Entry::getValue)
                .containsExactlyInAnyOrderElementsOf(refused());
    }

    @Test
    void aChangeOfCaseIsFollowedAndCostsNoEditOfTheUsers() throws Exception {
        OddTree tree = new OddTree(1);
        Path out = folder().resolve("out");
        tree.texts.putAll(Map.of("docs", "", "docs/a", "1", "notes", "1"));
        follow(tree, out);
        Files.writeString(out.resolve("notes"), "mine");
        for (String text : List.of("1", "2")) {
            tree.texts.clear();
            tree.texts.putAll(Map.of("Docs", "", "Docs/a", text, "Notes", text));
            follow(tree, out);
            assertThat(contents(out))
                    .containsEntry("Docs/a", text)
                    .containsEntry("notes", "mine")
                    .doesNotContainKey("docs");
        }
    }

    @Test
    void renamedAndSwappedFilesAreMoved() throws Exception {
        OddTree tree = new OddTree(1);
        Path out = folder().resolve("out");
        tree.texts.putAll(Map.of("a", "1", "b", "2", "old", "", "old/x", "3"));
        follow(tree, out);
        tree.texts.clear();
        tree.texts.putAll(Map.of("a", "2", "b", "1", "new", "", "new/x", "3"));

        FollowOutcome done = follow(tree, out);
        assertThat(List.of(done.moved(), done.added(), done.changed(), done.removed()))
                .containsExactly(3, 1, 2, 1);
        assertThat(done.replaced()).isEmpty();
        assertThat(contents(out)).isEqualTo(tree.texts);
    }

    @Test
    void aSingleFileGetsANameInItsFolder() throws IOException {
        Path work = folder().toRealPath();
        for (String name : List.of("C:C:outside3.txt", "NUL", "a.")) {
            Path file =
                    Files.writeString(Destination.of(work, name, false, false).path(), name);
            assertThat(contents(work)).containsEntry(file.getFileName().toString(), name);
        }
        assertThat(contents(work)).hasSize(3);
    }

    @Test
    void privateFilesAreCreatedOnceAndReplacedWhole() throws IOException {
        Path work = folder();
        try (ScratchFolder scratch = ScratchFolder.in(work)) {
            Path file = scratch.path().resolve("key");
            DurableFiles.create(file, "old".getBytes(UTF_8));
            DurableFiles.replace(file, "new".getBytes(UTF_8));
            assertThatThrownBy(() -> DurableFiles.create(file, new byte[1]))
                    .isInstanceOf(FileAlreadyExistsException.class);
            assertThat(file).hasContent("new");
        }
        assertThat(contents(work)).isEmpty();
    }

    private static void get(OddTree tree, Path out) throws IOException {
        Destination destination = Destination.of(out, "", true, true);
        try (Staging staging = destination.stage()) {
            staging.prepare("whole");
            tree.download(Part.whole(tree.read()), staging);
            destination.commit(staging, staging.content());
        }
    }

    private static FollowOutcome follow(OddTree tree, Path out) throws Exception {
        try (FollowedFolder folder = new FollowedFolder(out, InstantSource.system(), _ -> {})) {
            folder.recover();
            return folder.update(tree.read(), tree);
        }
    }

    static Map<String, String> contents(Path root) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).toList()) {
                found.put(SystemPaths.relative(root, path), Files.isDirectory(path) ? "" : Files.readString(path));
            }
        }
        return found;
    }
}
