package org.nonos.mesh.ctl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.file.Target;

/** The folder that a fetch writes to is deleted at each moment of the writing. */
class DeletedTargetTest {

    @TempDir
    Path home;

    /** @param step 0: before the first byte; 1: during the download; then after each unpacked file */
    @ParameterizedTest
    @CsvSource({"file.zip, 0", "file.zip, 1", "unpacked, 0", "unpacked, 1", "unpacked, 2", "unpacked, 3"})
    void theCauseIsNamedAndNoPartPassesForTheWhole(String name, int step) throws IOException {
        Path folder = Files.createDirectory(home.resolve("target"));
        Target target = Target.of(folder.resolve(name));
        AtomicInteger steps = new AtomicInteger();
        LongConsumer deleting = _ -> {
            if (steps.getAndIncrement() == step) {
                FileUtils.deleteQuietly(folder.toFile());
            }
        };
        deleting.accept(0);

        try (Download download = new Download(URI.create("http://localhost/"), twoFiles(), -1, Download.PATIENCE, "")) {
            assertThatThrownBy(() -> target.saveFolder(download, false, deleting))
                    .isInstanceOf(CtlFailure.class)
                    .hasMessageContaining("the folder " + folder + " was deleted")
                    .hasMessageNotContaining(".mesh-");
        }
        assertThat(home).isEmptyDirectory();
    }

    private static InputStream twoFiles() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(packed)) {
            for (String name : List.of("first", "deep/second")) {
                ZipEntry empty = new ZipEntry(name);
                empty.setMethod(ZipEntry.STORED);
                empty.setSize(0);
                empty.setCrc(0);
                zip.putNextEntry(empty);
            }
        }
        return new ByteArrayInputStream(packed.toByteArray());
    }
}
