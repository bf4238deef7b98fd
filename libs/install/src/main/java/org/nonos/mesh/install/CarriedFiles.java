package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.platform.file.UnixInode;

/**
 * Records what a replaced release has handed on. Its folder keeps a second name for each of those files, so the record tells them from what
 * a program has written there since the switch.
 */
final class CarriedFiles {
    /** The file itself stays in the replaced release, and later releases have a symbolic link to it. */
    static final String STAYS = "stays";

    /** The folder has moved on, and a symbolic link has taken its place. */
    static final String MOVED = "moved";

    /** The folder's entries were handed on one by one. */
    static final String ENTERED = "entered";

    private record Stored(Map<String, String> paths) {}

    private final Path root;
    private final Path file;
    private final Map<String, String> paths;
    private boolean changed;

    private CarriedFiles(Path root, Path file, Map<String, String> paths) {
        this.root = root;
        this.file = file;
        this.paths = new HashMap<>(paths);
    }

    /** The installed release has handed nothing on, whatever an interrupted switch has recorded. */
    static CarriedFiles of(ReleaseLink link, Path folder) throws IOException {
        Path file = link.carriedOf(folder);
        Path live = link.target().orElse(link.root());
        boolean installed =
                link.abandoned().orElse(live).equals(folder) || (live.equals(link.root()) && live.equals(folder));
        CarriedFiles carried = new CarriedFiles(
                folder,
                file,
                installed
                        ? Map.of()
                        : StateFile.read(file, Stored.class, new Stored(Map.of()))
                                .paths());
        carried.changed = installed;
        return carried;
    }

    /** Returns a link's target, or a file's inode and time of birth. That time tells apart two files that have had the same inode. */
    static String identity(Path path) throws IOException {
        BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        return found.isRegularFile()
                ? UnixInode.of(path).map(UnixInode::number).orElse(0L) + "@" + found.creationTime()
                : FileListing.fingerprint(path);
    }

    String get(String name) {
        return paths.getOrDefault(name, "");
    }

    Set<String> names() {
        return Set.copyOf(paths.keySet());
    }

    void put(String name, String value) {
        changed |= !value.equals(paths.put(name, value));
    }

    void remove(String name) {
        changed |= paths.remove(name) != null;
    }

    /** Returns whether the folder still has the very file that it has handed on under this name. */
    boolean hasHandedOn(String name) throws IOException {
        return isAt(name, root.resolve(name));
    }

    /** Returns those of these files that the folder has not handed on. */
    List<String> without(List<String> names) throws IOException {
        List<String> rest = new ArrayList<>();
        for (String name : names) {
            if (!hasHandedOn(name)) {
                rest.add(name);
            }
        }
        return rest;
    }

    /** Returns whether the file that was handed on under this name is at that path. */
    boolean isAt(String name, Path path) throws IOException {
        if (!paths.containsKey(name) || !Files.exists(path, NOFOLLOW_LINKS)) {
            return false;
        }
        // Where a disk records no time of birth, a second name still proves that the inode was not used anew.
        return get(name).equals(identity(path))
                || UnixInode.of(path)
                        .filter(it -> it.links() > 1 && get(name).startsWith(it.number() + "@"))
                        .isPresent();
    }

    /** Returns the files that were to stay in this folder, and are gone. */
    List<String> lost() {
        return paths.keySet().stream()
                .filter(it -> get(it).equals(STAYS) && Files.notExists(root.resolve(it), NOFOLLOW_LINKS))
                .toList();
    }

    /** Returns whether later releases may have a link to a file in this folder. */
    boolean isHome() {
        return paths.keySet().stream()
                .anyMatch(it -> get(it).equals(STAYS) && Files.exists(root.resolve(it), NOFOLLOW_LINKS));
    }

    void save() throws IOException {
        if (changed) {
            StateFile.write(file, new Stored(paths));
            changed = false;
        }
    }
}
