package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file's attributes, read at one moment.
 *
 * @param changed the inode's change time; where Java knows none, the modification time
 * @param key identifies the file; null on Windows
 */
public record FileStatus(
        long bytes, Instant changed, @Nullable Object key, Instant modified, int mode) {
    public static FileStatus of(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            BasicFileAttributes basic = Files.readAttributes(path, BasicFileAttributes.class);
            Instant modified = basic.lastModifiedTime().toInstant();
            return new FileStatus(basic.size(), modified, basic.fileKey(), modified, basic.isDirectory() ? 0755 : 0644);
        }
        Map<String, Object> read = Files.readAttributes(path, "unix:mode,ctime,size,fileKey,lastModifiedTime");
        return new FileStatus(
                (Long) Objects.requireNonNull(read.get("size")),
                ((FileTime) Objects.requireNonNull(read.get("ctime"))).toInstant(),
                read.get("fileKey"),
                ((FileTime) Objects.requireNonNull(read.get("lastModifiedTime"))).toInstant(),
                (Integer) Objects.requireNonNull(read.get("mode")));
    }
}
