package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** Whole folders. */
public final class FileTrees {
    private FileTrees() {}

    /** Deletes a file, a link, or a folder with all in it. Follows neither links nor the junctions of Windows. */
    public static void delete(Path root) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (isRealFolder(folder)) {
                    return FileVisitResult.CONTINUE;
                }
                Files.delete(folder);
                return FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                DurableFiles.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
                DurableFiles.delete(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Whether it is a folder that leads nowhere else. Java takes a junction for one even when told not to follow links. */
    public static boolean isRealFolder(Path path) {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            // The folders of cloud drives are reparse points too, and stay where they are.
            return found.isDirectory()
                    && (!found.isOther() || path.toRealPath().equals(path.toRealPath(LinkOption.NOFOLLOW_LINKS)));
        } catch (IOException e) {
            return false;
        }
    }
}
