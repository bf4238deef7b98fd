package org.nonos.mesh.gateway.service.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Records the size and time of each file that was written, so that an edit or a loss is noticed without reading the files.
 *
 * @param stamps are found by the paths below the version's folder
 */
record FileStamps(String capsuleId, Map<String, String> stamps) {

    private static final String SEPARATOR = "\0";

    /** Python rewrites its bytecode wherever it may, so that is not recorded. */
    static FileStamps of(Bytes32 capsule, Path root, List<Path> paths) throws IOException {
        Map<String, String> stamps = new LinkedHashMap<>();
        for (Path path : paths) {
            String name = root.relativize(path).toString();
            if (!name.isEmpty() && !name.contains("__pycache__/")) {
                stamps.put(name, stampOf(path));
            }
        }
        return new FileStamps(capsule.hex(), stamps);
    }

    private static String stampOf(Path path) throws IOException {
        BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (found.isSymbolicLink()) {
            return "link " + Files.readSymbolicLink(path);
        }
        return found.isDirectory()
                ? "folder"
                : found.size() + " " + found.lastModifiedTime().toMillis();
    }

    /** Returns whether all recorded files are unchanged. Added files do not count. */
    boolean match(Path root) {
        try {
            for (Map.Entry<String, String> entry : stamps.entrySet()) {
                if (!stampOf(root.resolve(entry.getKey())).equals(entry.getValue())) {
                    return false;
                }
            }
            return FileTrees.isRealFolder(root);
        } catch (IOException _) {
            return false;
        }
    }

    void write(Path file) throws IOException {
        StringJoiner text = new StringJoiner(SEPARATOR).add(capsuleId);
        stamps.forEach((name, stamp) -> text.add(name).add(stamp));
        DurableFiles.replace(file, text.toString().getBytes(UTF_8));
    }

    static FileStamps read(Path file) throws IOException {
        String[] fields = new String(Files.readAllBytes(file), UTF_8).split(SEPARATOR, -1);
        Map<String, String> stamps = new LinkedHashMap<>();
        for (int i = 1; i + 1 < fields.length; i += 2) {
            stamps.put(fields[i], fields[i + 1]);
        }
        return new FileStamps(fields[0], stamps);
    }
}
