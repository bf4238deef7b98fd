package org.nonos.mesh.platform.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.NameRules.Trait;

/** Finds a disk's rules for names by trying them: a stick or a network share need not have those of its system. */
public final class DiskProbe {
    private static final String COMPOSED = "a\u00e9";
    private static final String DECOMPOSED = "ae\u0301";
    private static final int USUAL_NAME_LENGTH = 255;
    private static final int ECRYPTFS_NAME_BYTES = 143;

    /** For the working folders in which a path also has to fit. */
    private static final int RESERVED_PATH_BYTES = 128;

    private final Path folder;
    private final Path file;

    private DiskProbe(Path folder) throws IOException {
        this.folder = folder;
        this.file = Files.createFile(folder.resolve("probe"));
    }

    /**
     * @param scratch a folder on that disk, which is left as it was
     * @param target the folder below which the paths will lie
     */
    public static NameRules rules(Path scratch, Path target) throws IOException {
        Path folder = PrivateFiles.createTempFolder(scratch, ".mesh-scratch-");
        try {
            return new DiskProbe(folder).run(target);
        } finally {
            FileTrees.delete(folder);
        }
    }

    /** Returns whether this user can create symbolic links in a private folder. FAT has none, and Windows asks for a privilege. */
    public static boolean holdsLinks(Path scratch) throws IOException {
        Path link = scratch.resolve("link-probe");
        Files.deleteIfExists(link);
        try {
            return Files.isSymbolicLink(
                    Files.createSymbolicLink(link, scratch.getFileSystem().getPath("nothing")));
        } catch (FileSystemException | UnsupportedOperationException refused) {
            // A disk that is merely full fails here too, and is not taken for one without links.
            Files.write(link, new byte[1]);
            return false;
        } finally {
            Files.deleteIfExists(link);
        }
    }

    private NameRules run(Path target) throws IOException {
        Map<Trait, Boolean> found = Map.of(
                Trait.WINDOWS, SystemPaths.isWindows(folder) || !holds("a:b?."),
                Trait.IGNORES_CASE, Files.exists(folder.resolve("PROBE")),
                Trait.IGNORES_FORM, whileNamed(COMPOSED, _ -> Files.exists(folder.resolve(DECOMPOSED))),
                Trait.COMPOSES, whileNamed(DECOMPOSED, listed -> listed.contains(COMPOSED)),
                Trait.DECOMPOSES, whileNamed(COMPOSED, listed -> listed.contains(DECOMPOSED)),
                Trait.COUNTS_UTF16, holds("я".repeat(USUAL_NAME_LENGTH)));
        int room = maxPathBytes()
                - RESERVED_PATH_BYTES
                - target.toAbsolutePath().toString().getBytes(UTF_8).length;
        return new NameRules(
                found.keySet().stream()
                        .filter(it -> found.getOrDefault(it, false))
                        .collect(Collectors.toSet()),
                holds("a".repeat(USUAL_NAME_LENGTH)) ? USUAL_NAME_LENGTH : ECRYPTFS_NAME_BYTES,
                room);
    }

    /** Java gives Windows long paths in the form that is not limited to 260 characters. */
    private int maxPathBytes() {
        if (SystemPaths.isWindows(folder)) {
            return 32_000;
        }
        return OperatingSystem.current() == OperatingSystem.LINUX ? 4_095 : 1_023;
    }

    private boolean holds(String name) throws IOException {
        return whileNamed(name, listed -> listed.contains(name));
    }

    /** False if the name is refused. A rename needs no free space, so a full disk is not taken for a refusal. */
    private boolean whileNamed(String name, Predicate<List<String>> testOfListing) throws IOException {
        Path renamed;
        try {
            renamed = DurableFiles.move(file, folder.resolve(name));
        } catch (FileSystemException | InvalidPathException refused) {
            return false;
        }
        try (Stream<Path> listed = Files.list(folder)) {
            return testOfListing.test(
                    listed.map(it -> String.valueOf(it.getFileName())).toList());
        } catch (InvalidPathException notInThisLocale) {
            return false;
        } finally {
            DurableFiles.move(renamed, file);
        }
    }
}
