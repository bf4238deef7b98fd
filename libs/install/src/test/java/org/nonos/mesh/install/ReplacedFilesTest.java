package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedFilesTest {

    @TempDir
    Path work;

    private Instant now = Instant.ofEpochSecond(1_800_000_000);

    private Path replaceAfterDays(int days, int bytes) throws IOException {
        now = now.plus(Duration.ofDays(days));
        ReplacedFiles replaced = new ReplacedFiles(work.resolve("replaced"), () -> now, 100);
        Path file = Files.write(work.resolve("file"), new byte[bytes]);
        replaced.save("d/file", file);
        Files.delete(file);
        Path saved = replaced.finish("1.1").orElseThrow().resolve("d/file");
        replaced.prune(now.toEpochMilli());
        return saved;
    }

    @Test
    void theOldestGoFirstButTheLargestStaysThirtyDays() throws IOException {
        Path largest = replaceAfterDays(0, 5_000);
        Path first = replaceAfterDays(1, 50);
        Path second = replaceAfterDays(0, 50);
        assertThat(first).hasSize(50);

        replaceAfterDays(29, 1);
        assertThat(first).doesNotExist();
        assertThat(second).exists();
        assertThat(largest).hasSize(5_000);

        replaceAfterDays(1, 1);
        assertThat(largest).doesNotExist();
    }

    @Test
    void aClockThatIsAheadDeletesNothingUntilTheNodeConfirmsIt() throws IOException {
        Path saved = replaceAfterDays(0, 1);
        Instant ahead = now.plus(Duration.ofDays(31));
        ReplacedFiles replaced = new ReplacedFiles(work.resolve("replaced"), () -> ahead, 100);

        replaced.prune(0);
        replaced.prune(now.toEpochMilli());
        assertThat(saved).exists();
        replaced.prune(ahead.toEpochMilli());
        assertThat(saved).doesNotExist();
    }

    @Test
    void theOldestCopiesMakeRoomButOnlyIfThatIsEnough() throws IOException {
        Path oldest = replaceAfterDays(0, 30);
        Path newest = replaceAfterDays(1, 30);
        ReplacedFiles replaced = new ReplacedFiles(work.resolve("replaced"), () -> now, 100);

        assertThat(replaced.free(61)).isFalse();
        assertThat(oldest).exists();
        assertThat(replaced.free(30)).isTrue();
        assertThat(oldest.getParent()).doesNotExist();
        assertThat(newest).exists();
    }
}
