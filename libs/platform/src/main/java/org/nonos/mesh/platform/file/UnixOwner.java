package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** This record holds the numeric user and group of a file or of this process. Containers often have no names for them. */
public record UnixOwner(int uid, int gid) {

    /** Returns nothing if the path cannot be examined, or if its file system has no Unix owners. */
    public static Optional<UnixOwner> of(Path path) {
        try {
            return Optional.of(new UnixOwner(
                    (int) Files.getAttribute(path, "unix:uid"), (int) Files.getAttribute(path, "unix:gid")));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /** On systems other than Linux, this is the owner of the user's home folder. */
    public static Optional<UnixOwner> ofThisProcess() {
        return of(Path.of("/proc/self")).or(() -> of(Path.of(System.getProperty("user.home"))));
    }

    /** Returns the shell command that gives the path, and everything in it, to this owner. */
    public String chownCommand(Path path) {
        String name = path.toAbsolutePath().normalize().toString();
        return "chown -R " + uid + ":" + gid + " "
                + (name.matches("[\\w/.-]+") ? name : "'" + name.replace("'", "'\\''") + "'");
    }
}
