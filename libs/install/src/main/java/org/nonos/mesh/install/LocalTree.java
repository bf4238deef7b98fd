package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * A followed folder on disk, compared with the listing of what was written into it.
 *
 * @param checked the files that were read because the listing has another stamp, so that idle rounds do not read them again
 */
record LocalTree(Path root, Staging staging, FileListing listing, Map<String, Checked> checked) {

    record Checked(String stamp, String fingerprint) {}

    /** What has become of a listed path. */
    enum State {
        INTACT,
        MISSING,
        /** Changed or added by the user. */
        KEPT,
        /** A folder of the user's in the place of the version's. */
        SHARED_FOLDER,
        /** Below something that is no real folder. */
        OUTSIDE
    }

    /** Saves reading a file again. It is never the reason for replacing or deleting one. */
    static String stamp(BasicFileAttributes file) {
        return stamp(file.size(), file.lastModifiedTime());
    }

    static String stamp(long bytes, FileTime modified) {
        return bytes + ":" + modified.to(TimeUnit.NANOSECONDS);
    }

    static long nanosOf(String stamp) {
        return Long.parseLong(stamp.substring(stamp.indexOf(':') + 1));
    }

    /** Returns the name of the folder that holds the entry, which is empty at the top level. */
    static String parentOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Reads only the files whose stamps have changed. */
    Map<String, State> survey() throws IOException {
        return survey(_ -> true);
    }

    /** Does the same for some of the paths, which must include the folders above them. */
    Map<String, State> survey(Predicate<String> wanted) throws IOException {
        Map<String, State> states = HashMap.newHashMap(listing.entries().size());
        // A folder's name is shorter than the names of its entries, and comparing lengths is much cheaper than
        // comparing paths.
        for (String name : listing.entries().keySet().stream()
                .filter(wanted)
                .sorted(Comparator.comparingInt(String::length))
                .toList()) {
            State parent = states.getOrDefault(parentOf(name), State.INTACT);
            states.put(
                    name,
                    switch (parent) {
                        case INTACT, SHARED_FOLDER -> stateOf(name);
                        case MISSING -> State.MISSING;
                        case KEPT, OUTSIDE -> isInside(name) ? stateOf(name) : State.OUTSIDE;
                    });
        }
        return states;
    }

    State stateOf(String name) throws IOException {
        Path path = root.resolve(name);
        String written = listing.entries().getOrDefault(name, FileListing.FOREIGN);
        BasicFileAttributes found;
        try {
            found = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return State.MISSING;
        } catch (FileSystemException e) {
            return State.KEPT;
        }
        if (written.equals(FileListing.FOREIGN)) {
            boolean folders = found.isDirectory()
                    && listing.origins().getOrDefault(name, FileListing.FOLDER).startsWith(FileListing.FOLDER);
            return folders && !staging.isAt(path) ? State.SHARED_FOLDER : State.KEPT;
        }
        boolean stamped =
                found.isRegularFile() && stamp(found).equals(listing.stamps().get(name));
        return stamped || written.equals(fingerprint(name, found)) ? State.INTACT : State.KEPT;
    }

    private String fingerprint(String name, BasicFileAttributes found) throws IOException {
        Checked known = checked.get(name);
        if (known == null || !found.isRegularFile() || !known.stamp().equals(stamp(found))) {
            known = new Checked(stamp(found), FileListing.fingerprint(root.resolve(name)));
            checked.put(name, known);
        }
        return known.fingerprint();
    }

    /** Returns whether anything is at the path. What lies behind a link is not in the tree. */
    boolean has(String name) {
        return isInside(name) && Files.exists(root.resolve(name), NOFOLLOW_LINKS);
    }

    boolean hasFolder(String name) {
        return isInside(name) && FileTrees.isRealFolder(root.resolve(name));
    }

    /** Returns whether an intact file of a release should be executable and is not. */
    boolean lostExecutableBit(String name) {
        return FileListing.EXECUTABLE.equals(listing.origins().get(name))
                && !UnixModes.isExecutable(root.resolve(name));
    }

    /** Whether it is what was downloaded for that path. */
    boolean equalsStaged(String name) throws IOException {
        Path staged = staging.content().resolve(name);
        Path placed = root.resolve(name);
        if (Files.isSymbolicLink(staged)) {
            return Files.isSymbolicLink(placed)
                    && Files.readSymbolicLink(staged).equals(Files.readSymbolicLink(placed));
        }
        return Files.isDirectory(staged)
                ? Files.isDirectory(placed, NOFOLLOW_LINKS)
                : Files.isRegularFile(placed, NOFOLLOW_LINKS)
                        && Files.isReadable(placed)
                        && UnixModes.isExecutable(staged) == UnixModes.isExecutable(placed)
                        && Files.mismatch(staged, placed) < 0;
    }

    /** Whether it has the content that was written. */
    boolean isOurs(String name) throws IOException {
        String written = listing.entries().get(name);
        return written != null && isInside(name) && written.equals(FileListing.fingerprint(root.resolve(name)));
    }

    /** Whether it may be deleted. An adopted file may be the user's original, of which the owner had a copy. */
    boolean isRemovable(String name) throws IOException {
        return !listing.adopted().contains(name) && isOurs(name);
    }

    /** Returns whether only real folders lead to the path. It starts at the top, so that it never looks through a link. */
    boolean isInside(String name) {
        int first = name.indexOf('/');
        for (int end = first; end >= 0; end = name.indexOf('/', end + 1)) {
            Path folder = root.resolve(name.substring(0, end));
            if (!FileTrees.isRealFolder(folder) || (end == first && mayBeStaging(folder))) {
                return false;
            }
        }
        return true;
    }

    private boolean mayBeStaging(Path folder) {
        try {
            return staging.isAt(folder);
        } catch (IOException gone) {
            return true;
        }
    }
}
