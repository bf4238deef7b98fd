package org.nonos.mesh.install.migration;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.nonos.mesh.platform.file.FileTrees;

/**
 * Release 0.5.0 wrote no listings for the versions of a declared folder, and only named them in {@code .mesh-node}. A version can be
 * deleted only once it has been replaced, so this conversion runs before each later version is written, until no name is left.
 */
public final class UnlistedVersions {

    private UnlistedVersions() {}

    /**
     * @param current is the version that readers see
     * @param isVersion returns whether a folder is named as a version is; no other folder is deleted
     */
    public static void deleteReplaced(Path root, Path releases, Optional<Path> current, Predicate<Path> isVersion)
            throws IOException {
        Path names = root.resolve(".mesh-node");
        if (!FileTrees.isRealFolder(names) || !FileTrees.isRealFolder(releases)) {
            return;
        }
        try (Stream<Path> entries = Files.list(names)) {
            for (Path entry : entries.toList()) {
                Path folder = releases.resolve(entry.getFileName());
                if (!current.equals(Optional.of(folder))) {
                    if (isVersion.test(folder) && Files.exists(folder, NOFOLLOW_LINKS)) {
                        FileTrees.delete(folder);
                    }
                    FileTrees.delete(entry);
                }
            }
        }
        if (PathUtils.isEmptyDirectory(names)) {
            Files.delete(names);
        }
    }
}
