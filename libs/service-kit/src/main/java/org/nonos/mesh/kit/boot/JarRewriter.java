package org.nonos.mesh.kit.boot;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import org.nonos.mesh.platform.file.DurableFiles;

/** Replaces a jar with a changed copy, in one step. After a failure the jar is as it was. */
final class JarRewriter {

    /** Gives an entry's new content. */
    interface Change {
        byte[] apply(String name, byte[] content) throws IOException;
    }

    private JarRewriter() {}

    /** @throws SecurityException when an entry of a signed jar does not match its digest */
    static void rewrite(Path jar, Predicate<JarEntry> keep, Change change) throws IOException {
        rewrite(jar, keep, change, Deflater.DEFAULT_COMPRESSION);
    }

    static void rewrite(Path jar, Predicate<JarEntry> keep, Change change, int compressionLevel) throws IOException {
        Path copy = jar.resolveSibling(jar.getFileName() + ".rewritten");
        try {
            try (JarFile in = new JarFile(jar.toFile(), true);
                    JarOutputStream out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
                out.setLevel(compressionLevel);
                for (JarEntry entry : in.stream().filter(keep).toList()) {
                    // With the times of the original, two copies of a jar stay alike, and a package holds them once.
                    ZipEntry same = new ZipEntry(entry.getName());
                    same.setTime(entry.getTime());
                    out.putNextEntry(same);
                    try (InputStream content = in.getInputStream(entry)) {
                        out.write(change.apply(entry.getName(), content.readAllBytes()));
                    }
                }
            }
            DurableFiles.rename(copy, jar);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
