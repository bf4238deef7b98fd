package org.nonos.mesh.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountPointsTest {
    @Test
    void escapesAreDecodedAndAnAutomounterIsNotADisk() {
        assertThat(
                        MountPoints.parse(
                                "/dev/a / ext4 rw 0 0\n/dev/b /media/My\\040Disk\\134 exfat rw 0 0\nsystemd-1 /nas autofs rw 0 0\n"))
                .containsExactlyInAnyOrder("/", "/media/My Disk\\");
    }

    @Test
    void aMissingPathBelongsToTheDiskOfItsParent(@TempDir Path folder) throws IOException {
        assertThat(MountPoints.of(folder.resolve("a/b")))
                .isEqualTo(MountPoints.of(folder))
                .isNotEqualTo(folder);
    }
}
