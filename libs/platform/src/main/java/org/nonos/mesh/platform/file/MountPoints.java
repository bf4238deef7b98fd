package org.nonos.mesh.platform.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the folder at which a path's disk is mounted. */
public final class MountPoints {
    private static final Path LINUX_TABLE = Path.of("/proc/self/mounts");
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private MountPoints() {}

    /**
     * Returns the real path of the mount point. A path that does not exist belongs to the disk of its nearest existing parent.
     *
     * @throws NoSuchFileException if not even its drive exists
     */
    public static Path of(Path path) throws IOException {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        Path folder = existing.toRealPath();
        // Only the table shows a bind mount within one file system.
        Set<String> listed = path.getFileSystem().equals(FileSystems.getDefault()) && Files.isReadable(LINUX_TABLE)
                ? parse(new String(Files.readAllBytes(LINUX_TABLE), UTF_8))
                : Set.of();
        for (Path parent = folder.getParent(); parent != null; parent = parent.getParent()) {
            if (listed.isEmpty()
                    ? !Files.getFileStore(parent).equals(Files.getFileStore(folder))
                    : listed.contains(folder.toString())) {
                break;
            }
            folder = parent;
        }
        return folder;
    }

    /** Reads a table in the format of fstab(5). An automounter's entry is skipped, because it is also there without its disk. */
    static Set<String> parse(String table) {
        return table.lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 2 && !fields[2].equals("autofs"))
                .map(fields -> OCTAL_ESCAPE
                        .matcher(fields[1])
                        .replaceAll(
                                it -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(it.group(1), 8)))))
                .collect(Collectors.toSet());
    }
}
