package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.process.OpenFiles;

/** Deletes the release folders that a follow with {@code --atomic} no longer needs, and first saves the files that were written there. */
record OldReleases(ReleaseLink link, ReplacedFiles replaced, Consumer<String> notes) {

    /** Returns the folders besides the installed and the previous one that no running program is known to use, beginning with the newest. */
    List<Path> unused() throws IOException {
        List<Optional<Path>> needed = List.of(link.target(), link.previous());
        List<Path> older = link.ownFolders().stream()
                .filter(it -> !needed.contains(Optional.of(it)))
                .toList();
        Set<String> used =
                OpenFiles.namesInUse(older.stream().map(ReleaseLink::nameOf).collect(Collectors.toSet()));
        return older.stream()
                .filter(it -> !used.contains(ReleaseLink.nameOf(it)))
                .toList();
    }

    /** Deletes every folder but the installed one and the spared one, even if a program uses it. */
    void pruneAllBut(Optional<Path> spared) throws IOException {
        List<Optional<Path>> needed = List.of(link.target(), spared);
        prune(link.ownFolders().stream()
                .filter(it -> !needed.contains(Optional.of(it)))
                .toList());
    }

    /** A folder that cannot be deleted does not stop an update. */
    void prune(List<Path> folders) {
        for (Path folder : folders) {
            try {
                saveLocalFiles(folder);
                delete(folder);
            } catch (IOException e) {
                notes.accept("the old release in " + folder + " could not be deleted, so delete it yourself: "
                        + FileText.plain(FileText.sentence(e)));
            }
        }
    }

    /** The listing is deleted last, because a folder without one counts as somebody else's. */
    void delete(Path folder) throws IOException {
        if (Files.exists(folder, NOFOLLOW_LINKS)) {
            FileTrees.delete(folder);
        }
        Files.deleteIfExists(link.additionsOf(folder));
        Files.deleteIfExists(link.digestsOf(folder));
        Files.deleteIfExists(link.listingOf(folder));
    }

    private void saveLocalFiles(Path folder) throws IOException {
        LocalTree tree = treeOf(folder);
        List<String> local = localFiles(tree);
        if (local.isEmpty()) {
            return;
        }
        for (String name : local) {
            replaced.take(name, folder.resolve(name));
        }
        finishSaving(tree);
    }

    /** Tells the user where the files are that were saved from this tree, if there are any. */
    void finishSaving(LocalTree tree) throws IOException {
        replaced.finish(tree.listing().version())
                .ifPresent(saved -> notes.accept("the files that were added or edited in " + tree.root()
                        + " are kept for up to " + ReplacedFiles.RETENTION.toDays() + " days in " + saved));
    }

    LocalTree treeOf(Path folder) {
        return new LocalTree(folder, link.staging(), FileListing.read(link.listingOf(folder)), new HashMap<>());
    }

    /** Returns the regular files that were added or edited in a release's folder, apart from bytecode. */
    static List<String> localFiles(LocalTree tree) throws IOException {
        List<String> local = new ArrayList<>();
        Files.walkFileTree(tree.root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = SystemPaths.relative(tree.root(), file);
                if (attributes.isRegularFile()
                        && !Bytecode.matches(name)
                        && tree.stateOf(name) == LocalTree.State.KEPT) {
                    local.add(name);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                // A program may still be using the folder, and whatever cannot be read here cannot be deleted either.
                return FileVisitResult.CONTINUE;
            }
        });
        return local.stream().sorted().toList();
    }
}
