package org.nonos.mesh.apps.hosting.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class SiteNameTableTest {
    private static final Bytes32 MINE = Bytes32.ZERO;
    private static final Bytes32 OTHER = Hashes.sha256(new byte[1]);

    @TempDir
    Path folder;

    private boolean claim(Bytes32 from, boolean replace) {
        return new SiteNameTable(folder).claim("dist", from, replace);
    }

    @Test
    void aNameStaysWithItsFolderUntilItIsReplaced() {
        assertThat(claim(MINE, false)).isTrue();
        assertThat(claim(OTHER, false)).isFalse();
        assertThat(claim(MINE, false)).isTrue();
        assertThat(claim(OTHER, true)).isTrue();
        assertThat(claim(MINE, false)).isFalse();
    }

    @Test
    void aDamagedFileIsReportedAndKept() throws IOException {
        Path file = Files.writeString(folder.resolve("site-names.json"), "[{");
        assertThatThrownBy(() -> claim(MINE, true)).hasMessageContaining("restore it");
        assertThat(file).hasContent("[{");
    }
}
