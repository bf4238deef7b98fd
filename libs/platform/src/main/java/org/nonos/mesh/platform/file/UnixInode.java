package org.nonos.mesh.platform.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Says who owns a file, and under how many names it can be reached.
 *
 * @param changed is the time of the last change to the file or its attributes, which no program can set
 * @param mode has the permission bits, including setuid and setgid
 */
public record UnixInode(
        long number,
        Instant changed,
        FileTime modified,
        boolean regular,
        long bytes,
        int mode,
        int user,
        int group,
        int links) {

    private static final int TYPE_BITS = 0170000;
    private static final int REGULAR = 0100000;

    /** Returns nothing if the path is missing or unreadable, or if the system has no such attributes. A link is not followed. */
    public static Optional<UnixInode> of(Path path) {
        Map<String, Object> read;
        try {
            read = Files.readAttributes(
                    path, "unix:ino,ctime,lastModifiedTime,mode,size,uid,gid,nlink", NOFOLLOW_LINKS);
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
        int mode = number(read, "mode").intValue();
        return Optional.of(new UnixInode(
                number(read, "ino").longValue(),
                ((FileTime) Objects.requireNonNull(read.get("ctime"))).toInstant(),
                (FileTime) Objects.requireNonNull(read.get("lastModifiedTime")),
                (mode & TYPE_BITS) == REGULAR,
                number(read, "size").longValue(),
                mode & ~TYPE_BITS,
                number(read, "uid").intValue(),
                number(read, "gid").intValue(),
                number(read, "nlink").intValue()));
    }

    private static Number number(Map<String, Object> attributes, String name) {
        return (Number) Objects.requireNonNull(attributes.get(name));
    }
}
