package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;

/** Finds the path that a follow writes. A user's link to a folder is followed, but the link of {@code --atomic} is the output itself. */
final class OutputPath {
    private OutputPath() {}

    static Path of(Path output) throws IOException {
        Path real = Destination.absolute(output);
        Optional<Path> link = ReleaseLink.linkFor(real);
        return link.isPresent() && ReleaseLink.targetOf(link.get()).isPresent() ? link.get() : real;
    }

    /**
     * Returns the path for a follow with {@code --atomic}. A link to an installation that another tool has made is replaced, so that
     * the other tool's folders stay as they are.
     *
     * @throws InstallFailure if no link can take the place of the output
     */
    static Path forAtomic(Path output) throws IOException {
        Path path = of(output);
        if (Files.isSymbolicLink(output)
                && FileTrees.isRealFolder(path)
                && !PathUtils.isEmptyDirectory(path)
                && !Files.exists(Staging.locate(path, FollowedFolder.VERB))) {
            path = Objects.requireNonNull(output.toAbsolutePath().getParent())
                    .toRealPath()
                    .resolve(output.getFileName());
        }
        if (SystemPaths.isWindows(path)) {
            throw new InstallFailure(
                    InstallFailure.Kind.UNSUPPORTED,
                    "Windows cannot replace a link to a folder in one step; leave --atomic out");
        }
        if (path.endsWith("current") && !Files.isWritable(Objects.requireNonNull(path.getParent()))) {
            throw new InstallFailure("this process may not write to " + path.getParent()
                    + "; check the folder's owner, and whether a mount or the service's sandbox makes it read-only");
        }
        if (Staging.locate(path, FollowedFolder.VERB).startsWith(path)
                || !Files.isWritable(Objects.requireNonNull(path.getParent()))) {
            throw new InstallFailure("--atomic cannot make " + path
                    + " a link, because it is a mount point, or this user may not write to its"
                    + " parent folder; make it a folder that this user may write to, and use -o "
                    + output.resolve("current") + " instead");
        }
        return path;
    }
}
