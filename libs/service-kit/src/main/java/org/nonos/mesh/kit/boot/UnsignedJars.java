package org.nonos.mesh.kit.boot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * For the scripts that unpack a program: takes the signatures off its libraries. The JVM keeps the classes of a signed
 * jar out of the ahead-of-time cache, and at every start reads, checks and keeps a digest for each of its thousands of
 * entries. It trusts whichever signer the jar names, so the check that counts is made here, once: a jar that does not
 * match its own signature is refused.
 *
 * <p>The libraries also lose the seals of their packages. JDK 25 refuses to start from a cache that holds classes of a
 * sealed package once the program has been moved to another folder, as every installed package has.
 */
public final class UnsignedJars {

    private static final Pattern SIGNATURE =
            Pattern.compile("META-INF/[^/]+\\.(?:SF|RSA|DSA|EC)", Pattern.CASE_INSENSITIVE);

    private UnsignedJars() {}

    /** @param folders each holds jars; those without a signature or a seal stay as they are */
    public static void main(String... folders) throws IOException {
        // Several programs have the same library, and checking it takes seconds.
        Map<ByteBuffer, Path> unsignedByContent = new HashMap<>();
        for (String folder : folders) {
            for (Path jar : signedOrSealedJarsIn(Path.of(folder))) {
                Path twin = unsignedByContent.putIfAbsent(ByteBuffer.wrap(Files.readAllBytes(jar)), jar);
                if (twin == null) {
                    unsign(jar);
                } else {
                    Files.copy(twin, jar, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static List<Path> signedOrSealedJarsIn(Path folder) throws IOException {
        List<Path> signed = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
            for (Path jar : jars) {
                try (JarFile file = new JarFile(jar.toFile(), false)) {
                    if (file.stream().anyMatch(UnsignedJars::isSignature) || isSealed(file)) {
                        signed.add(jar);
                    }
                }
            }
        }
        return signed;
    }

    private static boolean isSealed(JarFile file) throws IOException {
        Manifest manifest = file.getManifest();
        return manifest != null
                && sectionsOf(manifest).anyMatch(section -> section.containsKey(Attributes.Name.SEALED));
    }

    private static Stream<Attributes> sectionsOf(Manifest manifest) {
        return Stream.concat(Stream.of(manifest.getMainAttributes()), manifest.getEntries().values().stream());
    }

    private static void unsign(Path jar) throws IOException {
        JarRewriter.rewrite(
                jar,
                entry -> !isSignature(entry),
                (name, content) ->
                        name.equalsIgnoreCase(JarFile.MANIFEST_NAME) ? withoutDigestsAndSeals(content) : content);
    }

    private static byte[] withoutDigestsAndSeals(byte[] content) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(content));
        sectionsOf(manifest).forEach(section -> section.remove(Attributes.Name.SEALED));
        manifest.getEntries().values().removeIf(attributes -> {
            attributes.keySet().removeIf(name -> name.toString().endsWith("-Digest"));
            return attributes.isEmpty();
        });
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        manifest.write(out);
        return out.toByteArray();
    }

    private static boolean isSignature(JarEntry entry) {
        return SIGNATURE.matcher(entry.getName()).matches();
    }
}
