package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;

/** Where {@code get} puts a file or folder. Even with {@code force} it replaces files and links only, and never deletes a folder. */
public final class Destination {

    private static final String VERB = "get";
    private static final int MAX_NAME_BYTES = 255;

    private final Path path;
    private final boolean folder;
    private final boolean force;

    private Destination(Path path, boolean folder, boolean force) {
        this.path = path;
        this.folder = folder;
        this.force = force;
    }

    /** Refuses what is wrong whatever the link holds, so that no node is started in vain. */
    public static void precheck(Path output, boolean force) throws IOException {
        if (!Files.isDirectory(output)) {
            new Destination(absolute(output), false, force).requireFree();
        }
    }

    /**
     * @param output what the user named; a file goes into it if it is a folder
     * @param suggested a stranger's name or path for the content
     * @throws InstallFailure if something is in the way
     */
    public static Destination of(@Nullable Path output, String suggested, boolean folder, boolean force)
            throws IOException {
        Path named = absolute(output == null ? Path.of(".") : output);
        boolean inside = output == null || (!folder && Files.isDirectory(named));
        // A stranger must not choose what is overwritten.
        Destination destination =
                new Destination(inside ? place(named, safeName(suggested)) : named, folder, force && output != null);
        destination.requireFree();
        return destination;
    }

    private static Path place(Path folder, String name) throws IOException {
        return folder.resolve(
                NameRules.PORTABLE.problem(name).isEmpty()
                        ? name
                        : new NameMapping(DiskProbe.rules(folder, folder), FileText::noteSubstitute).next(name));
    }

    /** A link that the user names is followed if it leads to a folder. */
    static Path absolute(Path output) throws IOException {
        if (output.toString().isEmpty()) {
            throw new InstallFailure(
                    InstallFailure.Kind.UNSUPPORTED, "-o is empty; name a file or folder, or . for this folder");
        }
        if (Files.isDirectory(output)) {
            return output.toRealPath();
        }
        Path parent = Objects.requireNonNull(output.toAbsolutePath().getParent());
        if (!Files.isDirectory(parent)) {
            throw new InstallFailure("cannot write " + output + ": there is no folder " + parent);
        }
        return parent.toRealPath().resolve(output.getFileName());
    }

    /** Not hidden, not an option, and without characters that steer a terminal or a shell. */
    static String safeName(String suggested) {
        String name = FileText.plain(suggested.substring(suggested.lastIndexOf('/') + 1))
                .replaceAll("[?*\\\\$`|;<>\"]", "_");
        while (name.getBytes(UTF_8).length >= MAX_NAME_BYTES) {
            name = name.substring(name.offsetByCodePoints(0, 1));
        }
        return name.isEmpty() || ".-~".indexOf(name.charAt(0)) >= 0 ? "_" + name : name;
    }

    public Path path() {
        return path;
    }

    public Staging stage() throws IOException {
        return Staging.open(path, VERB);
    }

    /** Moves a download into place. If the destination is a file, the download must hold only that file. */
    public void commit(Staging staging) throws IOException {
        commit(staging, folder ? staging.content() : children(staging.content()).getFirst());
    }

    public boolean isFolder() {
        return folder;
    }

    /** Moves a complete file or folder into place. Afterwards, it survives a power failure. */
    public void commit(Staging staging, Path complete) throws IOException {
        requireFree();
        requireMergeable(staging, complete, path);
        try (Stream<Path> tree = Files.walk(complete)) {
            FileSync.all(tree.toList());
        }
        staging.endDownload();
        Set<Path> changedFolders = new HashSet<>();
        merge(complete, path, UnixModes.of(complete), changedFolders);
        FileSync.all(changedFolders);
    }

    private void requireFree() throws IOException {
        boolean isFolder = Files.isDirectory(path, NOFOLLOW_LINKS);
        if (isFolder && !folder) {
            throw inTheWay(path);
        }
        if (force
                || !Files.exists(path, NOFOLLOW_LINKS)
                || (isFolder && List.of(Staging.locate(path, VERB)).containsAll(children(path)))) {
            return;
        }
        throw new InstallFailure(
                path + " exists already; choose another place with -o, or give -o and --force to replace "
                        + (isFolder ? "files of the same names in it" : "it"));
    }

    private static void requireMergeable(Staging staging, Path from, Path to) throws IOException {
        if (FileTrees.isRealFolder(to)) {
            if (!FileTrees.isRealFolder(from) || staging.isAt(to)) {
                throw inTheWay(to);
            }
            for (Path child : children(from)) {
                requireMergeable(staging, child, to.resolve(child.getFileName()));
            }
        }
    }

    private static InstallFailure inTheWay(Path folder) {
        return new InstallFailure("the folder " + FileText.plain(folder.toString())
                + " is in the way; move it, or choose another place with -o");
    }

    /** @param usual the mode of a downloaded folder that is not private */
    private void merge(Path from, Path to, int usual, Set<Path> changedFolders) throws IOException {
        changedFolders.add(FileTrees.isRealFolder(to) ? to : Objects.requireNonNull(to.getParent()));
        if (FileTrees.isRealFolder(to)) {
            int mode = UnixModes.of(from);
            if (mode != usual) {
                FileModes.narrow(to, mode);
            }
            for (Path child : children(from)) {
                merge(child, to.resolve(child.getFileName()), usual, changedFolders);
            }
        } else if (force && FileTrees.isRealFolder(from)) {
            moveIn(from, to, StandardCopyOption.REPLACE_EXISTING);
        } else if (force) {
            replace(from, to);
        } else {
            moveIn(from, to);
        }
    }

    /** Moves a download into a folder, whose group it gets if that folder is setgid. */
    static void moveIn(Path from, Path to, StandardCopyOption... options) throws IOException {
        UnixGroups.inherit(from, Objects.requireNonNull(to.getParent()));
        DurableFiles.move(from, to, options);
    }

    /** Atomically. Whoever could not read or write the old file cannot do so with the new one. */
    static void replace(Path file, Path old) throws IOException {
        UnixGroups.inherit(file, Objects.requireNonNull(old.getParent()));
        inheritRestrictions(file, old);
        DurableFiles.rename(file, old);
    }

    /** Keeps the old file's group where possible, and takes away the permissions that the old file does not give. */
    static void inheritRestrictions(Path file, Path old) throws IOException {
        if (Files.isRegularFile(old, NOFOLLOW_LINKS) && Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            UnixGroups.copy(old, file);
            int allowed = UnixModes.of(old);
            // Whoever could read it may execute it.
            UnixModes.set(file, UnixModes.of(file) & (allowed | ((allowed & 0444) >> 2)));
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.toList();
        }
    }
}
