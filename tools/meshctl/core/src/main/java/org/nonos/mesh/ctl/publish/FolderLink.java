package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * A symbolic link that was met in a folder. It is published as a copy of its target.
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

    private String describe(String clause) throws IOException {
        return PeerText.plain(path + " is a link to " + Files.readSymbolicLink(path) + ", which " + clause);
    }

    List<Path> followedWithThis() {
        return Stream.concat(followed.stream(), Stream.of(path)).toList();
    }
}
