package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.zone.FileAttributes;

/** The modes and times of downloaded files. */
public final class FileModes {

    private FileModes() {}

    /** What a new file or folder gets before the umask. Of a stranger's mode, only who may read it counts. */
    public static int widest(int mode, boolean executable) {
        int widest = switch (FileAttributes.of(mode, 0).access()) {
            case EVERYONE -> 0777;
            case GROUP -> 0750;
            case OWNER -> 0700;
        };
        return executable ? widest : widest & 0666;
    }

    /** Takes all other permissions away. */
    static void narrow(Path path, int allowed) throws IOException {
        int mode = UnixModes.of(path);
        try {
            boolean setgid = UnixGroups.inheritedIn(path).isPresent();
            UnixModes.set(path, mode & allowed);
            if (setgid) {
                UnixGroups.makeSetgid(path);
            }
        } catch (FileSystemException e) {
            // FAT has no modes, and the files are wanted there too.
            InstallNotes.add("warning: cannot restrict who reads " + FileText.plain(FileText.sentence(e)));
        }
    }

    public static void setTime(Path file, FileTime time) throws IOException {
        try {
            Files.setLastModifiedTime(file, time);
        } catch (FileSystemException e) {
            // Some mounts let only their owner set times; the file then has that of its download.
        }
    }
}
