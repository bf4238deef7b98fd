package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.ctl.file.UnpackNotes;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.SystemPaths;

/** Builds, packs and describes small trees. In their notation {@code a=1} is a file, {@code b>a} is a link, and spaces separate them. */
public final class TestTrees {
    private TestTrees() {}

    public static Path build(Path root, String entries) throws IOException {
        for (String entry : entries.split(" ", -1)) {
            String[] parts = entry.split("[=>]", 2);
            Path path = root.resolve(parts[0]);
            Files.createDirectories(path.getParent());
            if (entry.charAt(parts[0].length()) == '>') {
                Files.createSymbolicLink(path, root.getFileSystem().getPath(parts[1]));
            } else {
                Files.writeString(path, parts[1]);
            }
        }
        return root;
    }

    public static String describe(Path root) throws IOException {
        SortedMap<String, String> entries = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                String name = SystemPaths.relative(root, path);
                if (Files.isSymbolicLink(path)) {
                    entries.put(name, name + ">" + SystemPaths.text(Files.readSymbolicLink(path)));
                } else if (Files.isRegularFile(path)) {
                    entries.put(name, name + "=" + Files.readString(path));
                }
            }
        }
        return String.join(" ", entries.values());
    }

    /** Writes an archive as a stranger might. Here {@code b~a=1} is a file that is marked as a link to {@code a}. */
    public static byte[] zip(String entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            for (String entry : entries.split(" ", -1)) {
                String[] parts = entry.split("[=>]", 2);
                String[] names = parts[0].split("~", 2);
                ZipArchiveEntry header = new ZipArchiveEntry(names[0]);
                header.setUnixMode(entry.contains(">") ? 0120777 : 0644);
                if (names.length == 2) {
                    Archive.mark(header, names[1]);
                }
                zip.putArchiveEntry(header);
                zip.write(parts[1].getBytes(UTF_8));
                zip.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    public static Path unpack(byte[] zip, Path folder, boolean links) throws IOException {
        UnpackNotes.print(Unpacking.plan(ArchiveBytes.of(zip), true, true, () -> links)
                .writeInto(folder, DiskProbe.rules(folder.getParent(), folder), false, _ -> {}));
        return folder;
    }
}
