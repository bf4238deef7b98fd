package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsignedJarsTest {

    private static final String CLASS = "org/bouncycastle/math/ec/rfc8032/Ed25519.class";

    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void aSignedJarLosesItsSignatureAndNothingElse() throws Exception {
        Path jar = copyOfTheJarOf(Ed25519.class);
        Map<String, Long> before = contents(jar);

        UnsignedJars.main(folder.toString());

        assertThat(contents(jar)).isEqualTo(before);
        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.stream().map(ZipEntry::getName)).noneMatch(name -> name.endsWith(".SF"));
            assertThat(file.getManifest().getEntries()).isEmpty();
            assertThat(file.isMultiRelease()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void aJarThatDoesNotMatchItsSignatureIsRefusedAndKeepsIt() throws Exception {
        Path jar = copyOfTheJarOf(Ed25519.class);
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            Files.writeString(inside.getPath(CLASS), "another class");
        }
        byte[] before = Files.readAllBytes(jar);

        assertThatThrownBy(() -> UnsignedJars.main(folder.toString())).isInstanceOf(SecurityException.class);

        assertThat(jar).hasBinaryContent(before);
        assertThat(folder.toFile().list()).containsExactly("library.jar");
    }

    @Test
    void aSealedJarLosesItsSeals() throws IOException {
        Path jar = folder.resolve("library.jar");
        String manifest = "Manifest-Version: 1.0\nSealed: true\nMulti-Release: true\n\nName: a/\nSealed: true\n\n";
        try (FileSystem inside = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.createDirectory(inside.getPath("META-INF"));
            Files.writeString(inside.getPath(JarFile.MANIFEST_NAME), manifest);
        }

        UnsignedJars.main(folder.toString());

        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.getManifest().getMainAttributes().getValue("Sealed"))
                    .isNull();
            assertThat(file.getManifest().getEntries()).isEmpty();
            assertThat(file.isMultiRelease()).isTrue();
        }
    }

    @Test
    void aJarWithoutASignatureIsNotTouched() throws Exception {
        Path jar = copyOfTheJarOf(Test.class);
        byte[] before = Files.readAllBytes(jar);

        UnsignedJars.main(folder.toString());

        assertThat(jar).hasBinaryContent(before);
    }

    private Path copyOfTheJarOf(Class<?> type) throws Exception {
        return Files.copy(
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()),
                folder.resolve("library.jar"));
    }

    /** The checksums of all entries but the manifest and the signature. */
    private static Map<String, Long> contents(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream()
                    .filter(entry -> !entry.getName().matches("META-INF/\\w+\\.(MF|SF|RSA|DSA)"))
                    .collect(Collectors.toMap(ZipEntry::getName, ZipEntry::getCrc));
        }
    }
}
