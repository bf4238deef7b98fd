package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.publish.TestTrees;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.process.Programs;

/** Needs root, exfatprogs and exfat-fuse. */
@Tag("slow")
@Tag("containers")
class ExFatDiskTest extends OnAnyDisk {
    @TempDir
    static Path work;

    private static Path stick;

    @BeforeAll
    static void mount() throws Exception {
        String image = work.resolve("image").toString();
        stick = Files.createDirectory(work.resolve("stick"));
        run("truncate", "--size=256M", image);
        run("mkfs.exfat", image);
        run("mount", "-t", "exfat-fuse", "-o", "loop", image, stick.toString());
    }

    @AfterAll
    static void unmount() throws Exception {
        run("umount", "--lazy", stick.toString());
    }

    @Test
    void markedLinksBecomeCopies() throws IOException {
        Path folder = folder();
        TestTrees.unpack(TestTrees.zip("a=1 b~a=1"), folder.resolve("out"), DiskProbe.holdsLinks(folder));

        assertThat(TestTrees.describe(folder)).isEqualTo("out/a=1 out/b=1");
    }

    private static void run(String... command) throws Exception {
        Programs.Result result = Programs.execute(List.of(command));
        assertThat(result.status()).as(result.output()).isZero();
    }

    @Override
    Path folder() throws IOException {
        return Files.createTempDirectory(stick, "test");
    }

    @Override
    List<String> refused() {
        return List.of("10:30", "NUL", "Readme");
    }
}
