package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.FileStatus;

/**
 * A file as it was at one moment, by the attributes that a write or a replacement changes.
 *
 * @param changed the inode's change time, which a writer cannot set back as it can the modification time
 * @param copy holds the content of a database in use, and is read in place of the file
 */
public record FileVersion(
        Path path,
        long bytes,
        Instant changed,
        @Nullable Object fileKey,
        Instant modified,
        int mode,
        Optional<Path> copy) {

    /** A short file is read between two writes of a slow writer, so it must have been left alone for this long. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(500);

    static FileVersion of(Path path) throws IOException {
        FileStatus it = FileStatus.of(path);
        return new FileVersion(path, it.bytes(), it.changed(), it.key(), it.modified(), it.mode(), Optional.empty());
    }

    /** Returns a version of this database that also changes with its journal. */
    FileVersion including(FileVersion journal) {
        return new FileVersion(
                path,
                bytes,
                Collections.max(List.of(changed, journal.changed)),
                List.of(String.valueOf(fileKey), changed, journal.changed, journal.bytes),
                Collections.max(List.of(modified, journal.modified)),
                mode,
                copy);
    }

    FileVersion copiedTo(Path file) throws IOException {
        return new FileVersion(path, Files.size(file), changed, fileKey, modified, mode, Optional.of(file));
    }

    /** Whether a write after this moment could leave the same attributes: some file systems count time in steps of one or two seconds. */
    boolean isAmbiguousAt(Instant moment) {
        return changed.equals(Instant.ofEpochSecond(changed.getEpochSecond()))
                && changed.plusSeconds(2).isAfter(moment);
    }

    /** @throws CtlFailure if the file is another now, or by the end of its quiet period */
    void requireUnchanged() throws IOException {
        if (copy.isPresent()) {
            return;
        }
        Duration age = Duration.between(changed, Instant.now());
        try {
            if (!age.isNegative() && age.compareTo(QUIET_PERIOD) < 0) {
                Thread.sleep(QUIET_PERIOD.minus(age));
            }
            if (!equals(of(path))) {
                throw changedFailure();
            }
        } catch (NoSuchFileException e) {
            throw changedFailure();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }

    InputStream open() throws IOException {
        try {
            return Files.newInputStream(copy.orElse(path));
        } catch (NoSuchFileException e) {
            throw changedFailure();
        }
    }

    CtlFailure changedFailure() {
        return new FileChanged(path);
    }
}
