package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClassFileUpgradeTest {

    @Test
    void picocliKeepsItsEntriesAndEveryClassVerifiesWithStackMaps(@TempDir Path folder) throws Exception {
        Path original = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path jar = Files.copy(original, folder.resolve("picocli.jar"));

        ClassFileUpgrade.main(jar.toString());

        ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(CommandLine.class.getClassLoader())));

        try (ZipFile before = new ZipFile(original.toFile());
                ZipFile after = new ZipFile(jar.toFile())) {
            assertThat(after.stream().map(ZipEntry::getName))
                    .containsExactlyElementsOf(
                            before.stream().map(ZipEntry::getName).toList());
            assertThat(Collections.list(after.entries()))
                    .filteredOn(entry -> entry.getName().endsWith(".class"))
                    .isNotEmpty()
                    .allSatisfy(entry -> {
                        byte[] content = after.getInputStream(entry).readAllBytes();
                        assertThat(format.parse(content).majorVersion())
                                .isGreaterThanOrEqualTo(ClassFile.JAVA_7_VERSION);
                        assertThat(format.verify(content)).isEmpty();
                    });
        }
    }
}
