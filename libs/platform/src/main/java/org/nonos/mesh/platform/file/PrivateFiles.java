package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;
import java.util.Set;

/** Files and folders that only this user may use: by their mode, or on Windows by their access control list (ACL). */
public final class PrivateFiles {
    private static final int FOLDER_MODE = 0700;
    private static final int FILE_MODE = 0600;

    private PrivateFiles() {}

    /** Fails if it exists, or if its parent does not. */
    public static Path createFolder(Path folder) throws IOException {
        return dropInherited(Files.createDirectory(folder, initial(folder, true)));
    }

    /** With its missing parents. A folder that exists stays as it is. */
    public static Path createFolders(Path folder) throws IOException {
        return Files.isDirectory(folder)
                ? folder
                : dropInherited(Files.createDirectories(folder, initial(folder, true)));
    }

    public static Path createTempFolder(Path parent, String prefix) throws IOException {
        return dropInherited(Files.createTempDirectory(parent, prefix, initial(parent, true)));
    }

    /** A file that this creates is private before its first byte. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        boolean needsAcl = !UnixModes.existFor(file) && !Files.exists(file);
        FileChannel channel = FileChannel.open(file, Set.of(options), initial(file, false));
        try {
            if (needsAcl) {
                OwnerAcl.apply(file);
            }
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** @param executable true for a folder too */
    public static void restrict(Path path, boolean executable) throws IOException {
        UnixModes.set(path, executable ? FOLDER_MODE : FILE_MODE);
        dropInherited(path);
    }

    /**
     * Returns what is wrong and how to repair it, if others may use the path. An ACL is repaired instead: whatever is copied on Windows
     * inherits entries for the system and its administrators.
     */
    public static Optional<String> check(Path path) throws IOException {
        int mode = UnixModes.of(dropInherited(path));
        return !UnixModes.existFor(path) || (mode & ~FOLDER_MODE) == 0
                ? Optional.empty()
                : Optional.of(path + " can be used by others (" + UnixModes.text(mode) + "); run: chmod "
                        + (Files.isDirectory(path) ? "700 " : "600 ") + path);
    }

    /** Only the system's own provider takes an ACL at creation. */
    private static FileAttribute<?>[] initial(Path path, boolean folder) throws IOException {
        return !UnixModes.existFor(path) && path.getFileSystem().equals(FileSystems.getDefault())
                ? new FileAttribute<?>[] {OwnerAcl.of(path, folder)}
                : UnixModes.initial(path, folder ? FOLDER_MODE : FILE_MODE);
    }

    private static Path dropInherited(Path path) throws IOException {
        if (!UnixModes.existFor(path)) {
            OwnerAcl.apply(path);
        }
        return path;
    }
}
