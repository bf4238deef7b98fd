package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformJarsTest {
    private static final List<String> ENTRIES = List.of(
            "a/Linux.class",
            "Linux/amd64/a.so",
            "Linux-Musl/x86_64/a.so",
            "FreeBSD/x86_64/a.so",
            "epoll_aarch_64.so",
            "Linux/armv8_64/a.so",
            "Linux/armv8_32/a.so",
            "a_windows_x86_64.dll",
            "Windows/x86/a.dll",
            "Mac/aarch64/a.dylib",
            "OSX/x86_64/a.jnilib",
            "com/sun/jna/darwin-aarch64/libjnidispatch.jnilib",
            "com/sun/jna/darwin-x86-64/libjnidispatch.jnilib");

    @TempDir
    Path folder;

    private Path jar() throws IOException {
        Path jar = folder.resolve("library.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : ENTRIES) {
                out.putNextEntry(new JarEntry(name));
                out.write(new byte[10_000]);
            }
        }
        return jar;
    }

    @ParameterizedTest
    @CsvSource({
        "linux-x86_64,Linux/amd64/a.so",
        "linux-aarch64,epoll_aarch_64.so Linux/armv8_64/a.so",
        "windows-x86_64,a_windows_x86_64.dll",
        "macos,Mac/aarch64/a.dylib OSX/x86_64/a.jnilib com/sun/jna/darwin-aarch64/libjnidispatch.jnilib com/sun/jna/darwin-x86-64/libjnidispatch.jnilib"
    })
    void onlyThePlatformsLibrariesStay(String platform, String libraries) throws IOException {
        Path jar = jar();
        PlatformJars.main(platform, jar.toString());
        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.stream().map(JarEntry::getName))
                    .containsExactly(("a/Linux.class " + libraries).split(" ", -1));
        }
    }

    @Test
    void compressionCanBeLeftToTheArchive() throws IOException {
        Path jar = jar();
        PlatformJars.trim(jar, "none", true);
        assertThat(Files.size(jar)).isBetween(10_000L, 11_000L);
    }
}
