package org.nonos.mesh.kit.boot;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/**
 * For the scripts that unpack a program: takes the signatures off its libraries. The JVM keeps the classes of a signed
 * jar out of the ahead-of-time cache, and at every start reads, checks and keeps a digest for each of its thousands of
 * entries. It trusts whichever signer the jar names, so the check that counts is made here, once: a jar that does not
 * match its own signature is refused.
 */
public final class UnsignedJars {

    private static final Pattern SIGNATURE =
            Pattern.compile("META-INF/[^/]+\\.(?:SF|RSA|DSA|EC)", Pattern.CASE_INSENSITIVE);

    private UnsignedJars() {}

    /** @param folders each holds jars; those without a signature stay as they are */
    public static void main(String... folders) throws IOException {
        for (String folder : folders) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(folder), "*.jar")) {
                for (Path jar : jars) {
                    unsign(jar);
                }
            }
        }
    }

    private static void unsign(Path jar) throws IOException {
        Path copy = jar.resolveSibling(jar.getFileName() + ".unsigned");
        try {
            try (JarFile signed = new JarFile(jar.toFile(), true)) {
                if (signed.stream().noneMatch(UnsignedJars::isSignature)) {
                    return;
                }
                write(signed, copy);
            }
            Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** @throws SecurityException when an entry does not match its digest */
    private static void write(JarFile signed, Path copy) throws IOException {
        try (JarOutputStream out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
            for (JarEntry entry : Collections.list(signed.entries())) {
                if (isSignature(entry)) {
                    continue;
                }
                // With the times of the original, two copies of a jar stay alike, and a package holds them once.
                ZipEntry same = new ZipEntry(entry.getName());
                same.setTime(entry.getTime());
                out.putNextEntry(same);
                try (InputStream content = signed.getInputStream(entry)) {
                    if (entry.getName().equalsIgnoreCase(JarFile.MANIFEST_NAME)) {
                        withoutDigests(new Manifest(content)).write(out);
                    } else {
                        content.transferTo(out);
                    }
                }
            }
        }
    }

    private static Manifest withoutDigests(Manifest manifest) {
        manifest.getEntries().values().removeIf(attributes -> {
            attributes.keySet().removeIf(name -> name.toString().endsWith("-Digest"));
            return attributes.isEmpty();
        });
        return manifest;
    }

    private static boolean isSignature(JarEntry entry) {
        return SIGNATURE.matcher(entry.getName()).matches();
    }
}
