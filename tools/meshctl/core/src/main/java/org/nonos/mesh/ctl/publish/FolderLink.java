package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.capsule.zip.LinkPaths;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * A symbolic link that was met in a folder. A share gets a copy of its target, and {@link PackedLinks} says what a capsule gets.
 *
 * @param rules those of the folder in which it lies
 * @param followed the links that led to that folder
 */
record FolderLink(String name, Path path, SelectionRules rules, List<Path> followed) {

    /** Why it cannot be followed, as a sentence that begins with its path. */
    Optional<String> problem(Path root) throws IOException {
        if (!Files.exists(path)) {
            return Optional.of(describe("does not exist"));
        }
        Path target = path.toRealPath();
        if (!target.startsWith(root)) {
            return Optional.of(describe("lies outside the folder"));
        }
        return path.startsWith(target) || followed.contains(path)
                ? Optional.of(describe("leads back to the link"))
                : Optional.empty();
    }

    /** Returns the name of the file or folder that it leads to, if that lies in the root. */
    Optional<String> destination(Path root) throws IOException {
        return within(root, path).map(it -> SystemPaths.relative(root, it));
    }

    /** Returns the real path of what exists and lies in the root. */
    static Optional<Path> within(Path root, Path path) throws IOException {
        return Files.exists(path) ? Optional.of(path.toRealPath()).filter(it -> it.startsWith(root)) : Optional.empty();
    }

    /** Returns its target, which is made relative if it is an absolute path into the root. */
    String portableTarget(Path root) throws IOException {
        Path target = Files.readSymbolicLink(path);
        if (!ZipLinks.isTarget(target.toString())) {
            throw new CtlFailure(ExitCode.FAILED, describe("is not a path in UTF-8; change the link, or exclude it"));
        }
        // The root may have several spellings, so each beginning of the path is tried.
        Path start = target.getRoot();
        for (int i = 0; start != null && i < target.getNameCount(); i++) {
            start = start.resolve(target.getName(i));
            Optional<Path> inside = within(root, start);
            if (inside.isPresent()) {
                String rest = i + 1 < target.getNameCount()
                        ? SystemPaths.text(target.subpath(i + 1, target.getNameCount()))
                        : "";
                return LinkPaths.relative(name, SystemPaths.relative(root, inside.get()) + "/" + rest);
            }
        }
        return SystemPaths.text(target);
    }

    private String describe(String clause) throws IOException {
        return PeerText.plain(path + " is a link to " + Files.readSymbolicLink(path) + ", which " + clause);
    }

    List<Path> followedWithThis() {
        return Stream.concat(followed.stream(), Stream.of(path)).toList();
    }
}
