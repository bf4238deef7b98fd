package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileSync;

/**
 * Keeps an update away from all files of a database if the user has changed one of them. Merely opening a database can merge its
 * journal into it, and the owner's next journal would then corrupt it.
 *
 * @param staying the files in the folder that already have the version's content
 */
record EditedDatabases(LocalTree tree, Set<String> staying) {

    /** Takes the files of such databases out of the download, and returns the listing that results. */
    FileListing leaveAlone(List<String> staged, FileListing next) throws IOException {
        Set<String> touched = Stream.concat(
                        staged.stream(),
                        tree.listing().entries().keySet().stream()
                                .filter(it -> !next.entries().containsKey(it)))
                .map(Databases::mainFile)
                .collect(Collectors.toSet());
        Set<String> members = new HashSet<>();
        for (String name : touched) {
            if (isEdited(name, next)) {
                members.addAll(Databases.members(name));
            }
        }
        LocalTree download = new LocalTree(tree.staging().content(), tree.staging(), next, new HashMap<>());
        members.removeIf(it -> download.hasFolder(it) || tree.hasFolder(it));
        if (members.isEmpty()) {
            return next;
        }
        tree.staging().endDownload();
        FileListing result = next.reverting(members, tree.listing(), next.contentId());
        for (String member : members) {
            Path downloaded = tree.staging().content().resolve(member);
            if (download.has(member)) {
                Files.delete(downloaded);
                FileSync.all(List.of(Objects.requireNonNull(downloaded.getParent())));
            }
            // Exactly the files that exist are listed, so that the next update begins when the user deletes one.
            if (tree.has(member)) {
                result.entries().putIfAbsent(member, FileListing.FOREIGN);
            } else {
                result.entries().remove(member);
            }
        }
        return result;
    }

    private boolean isEdited(String name, FileListing next) throws IOException {
        List<String> journals = Databases.journals(name);
        if (!tree.has(name)
                || journals.stream().noneMatch(it -> next.entries().containsKey(it) || tree.has(it))
                || Files.isSymbolicLink(tree.root().resolve(name))
                || !Databases.isDatabase(tree.root().resolve(name))) {
            return false;
        }
        for (String journal : journals) {
            if (tree.has(journal) && isUsers(journal)) {
                return true;
            }
        }
        return isUsers(name);
    }

    private boolean isUsers(String name) throws IOException {
        return !staying.contains(name) && !tree.isOurs(name);
    }
}
