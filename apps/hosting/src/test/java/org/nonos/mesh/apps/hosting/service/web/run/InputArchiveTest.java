package org.nonos.mesh.apps.hosting.service.web.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;

class InputArchiveTest {
    private static byte[] tar(byte type, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (String name : names) {
                TarArchiveEntry entry = new TarArchiveEntry(name, type);
                entry.setSize(entry.isDirectory() ? 0 : 600);
                tar.putArchiveEntry(entry);
                tar.write(new byte[(int) entry.getSize()]);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    @Test
    void aWholeFolderIsTakenAsTarPacksIt() throws IOException {
        InputArchive read =
                InputArchive.read(tar(TarConstants.LF_NORMAL, "./", "./stdin", "./in/", "./in/a", "./in/b/"));

        assertThat(read.stdin()).hasSize(600);
        assertThat(read.files().entries()).containsOnlyKeys("a", "b/");
    }

    @Test
    void whatIsWrongIsNamed() throws IOException {
        Map.of(
                        "only a file named \"stdin\"",
                        tar(TarConstants.LF_NORMAL, "a"),
                        "a part that is",
                        tar(TarConstants.LF_NORMAL, "in/../a"),
                        "twice",
                        tar(TarConstants.LF_NORMAL, "in/a", "./in/a"),
                        "a link",
                        tar(TarConstants.LF_SYMLINK, "in/a"),
                        "not a complete",
                        Arrays.copyOf(tar(TarConstants.LF_NORMAL, "in/a"), 1_024),
                        "tar archive",
                        "text".getBytes(UTF_8))
                .forEach((reason, archive) ->
                        assertThatThrownBy(() -> InputArchive.read(archive)).hasMessageContaining(reason));
    }
}
