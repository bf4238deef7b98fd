package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Permission bits, as in chmod. Where a file system has none, a file reads as 0644, a folder as 0755, and changes do nothing. */
public final class UnixModes {
    private static final String LETTERS = "rwxrwxrwx";
    private static final int OWNER_READ = 0400;

    /** These are declared in the order of {@link #LETTERS}. */
    private static final List<PosixFilePermission> PERMISSIONS = List.of(PosixFilePermission.values());

    private UnixModes() {}

    public static boolean existFor(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    public static int of(Path path) throws IOException {
        if (!existFor(path)) {
            return Files.isDirectory(path) ? 0755 : 0644;
        }
        int mode = 0;
        for (PosixFilePermission permission : Files.getPosixFilePermissions(path)) {
            mode |= OWNER_READ >> PERMISSIONS.indexOf(permission);
        }
        return mode;
    }

    public static void set(Path path, int mode) throws IOException {
        if (existFor(path) && of(path) != mode) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(text(mode)));
        }
    }

    /** For creating that path; the umask applies. */
    public static FileAttribute<?>[] initial(Path path, int mode) {
        return existFor(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text(mode)))
                }
                : new FileAttribute<?>[0];
    }

    /** Reads the mode, so that the answer depends neither on the user nor on the mount. It is false on Windows, and for a missing file. */
    public static boolean isExecutable(Path file) {
        try {
            return existFor(file) && (of(file) & 0111) != 0;
        } catch (IOException _) {
            return false;
        }
    }

    public static void makeExecutable(Path file) throws IOException {
        int mode = of(file);
        try {
            set(file, mode | 0111);
        } catch (FileSystemException e) {
            // On FAT, the mount decides.
        }
    }

    /** As {@code ls -l} shows it. */
    public static String text(int mode) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            text.append((mode & (OWNER_READ >> i)) == 0 ? '-' : LETTERS.charAt(i));
        }
        return text.toString();
    }

    /** Returns this process's umask, or the strictest usual one if a temporary folder does not show it. */
    public static int umask() {
        try {
            Path folder = Files.createTempDirectory("mesh-umask");
            try {
                return 0077 & ~of(Files.createDirectory(folder.resolve("probe")));
            } finally {
                FileTrees.delete(folder);
            }
        } catch (IOException _) {
            return 0077;
        }
    }
}
