package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains a failure that comes from files of another user, as a restored copy or a mounted folder often has them. */
public final class WrongOwner {

    private static final int MAX_DEPTH = 4;
    private static final int MAX_FILES_PER_FOLDER = 100;

    private final UnixOwner user;
    private final Predicate<Path> usable;

    WrongOwner(UnixOwner user, Predicate<Path> usable) {
        this.user = user;
        this.usable = usable;
    }

    /** Returns the cause and the repairing command if this process cannot use the path, or something in it, because another user owns it. */
    public static Optional<String> explain(Path path) {
        return UnixOwner.ofThisProcess()
                .flatMap(user -> new WrongOwner(user, it -> Files.isReadable(it) && Files.isWritable(it)).search(path));
    }

    Optional<String> search(Path root) {
        return firstForeign(root, MAX_DEPTH)
                .map(cause -> cause + ", but this program runs as uid " + user.uid()
                        + ". Run it as the owner, or change the owner as root (for a container, on the mounted volume): "
                        + user.chownCommand(root));
    }

    private Optional<String> firstForeign(Path path, int depth) {
        Optional<String> cause = UnixOwner.of(path)
                .filter(owner -> owner.uid() != user.uid() && !usable.test(path))
                .map(owner -> path + " belongs to uid " + owner.uid());
        if (cause.isPresent() || depth == 0 || !Files.isDirectory(path)) {
            return cause;
        }
        try (Stream<Path> children = Files.list(path)) {
            // Root owns lost+found on every healthy volume, and chown -R does not follow links.
            return children.limit(MAX_FILES_PER_FOLDER)
                    .filter(child -> !child.endsWith("lost+found") && !Files.isSymbolicLink(child))
                    .flatMap(child -> firstForeign(child, depth - 1).stream())
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
