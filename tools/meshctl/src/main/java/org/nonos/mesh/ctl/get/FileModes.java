package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.zone.FileAttributes;

/** The modes and times of downloaded files. */
final class FileModes {

    private FileModes() {}

    /** What a new file or folder gets before the umask. Of a stranger's mode, only who may read it counts. */
    static Set<PosixFilePermission> widest(int mode, boolean executable) {
        String text = switch (FileAttributes.of(mode, 0).access()) {
            case EVERYONE -> "rwxrwxrwx";
            case GROUP -> "rwxr-x---";
            case OWNER -> "rwx------";
        };
        return PosixFilePermissions.fromString(executable ? text : text.replace('x', '-'));
    }

    /** Takes all other permissions away. */
    static void narrow(Path path, Set<PosixFilePermission> allowed) throws IOException {
        Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(path));
        try {
            if (mode.retainAll(allowed)) {
                Files.setPosixFilePermissions(path, mode);
            }
        } catch (FileSystemException e) {
            // FAT has no modes, and the files are wanted there too.
            System.err.println("warning: cannot restrict who reads " + PeerText.plain(FileTrouble.sentence(e)));
        }
    }

    static void setTime(Path file, FileTime time) throws IOException {
        try {
            Files.setLastModifiedTime(file, time);
        } catch (FileSystemException e) {
            // Some mounts let only their owner set times; the file then has that of its download.
        }
    }
}
