package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nonos.mesh.platform.file.FileStatus;

/** Reads and writes the listings of releases. It keeps the latest one in memory, because every check of the folder asks for it again. */
final class Listings {

    private record Known(Path file, FileStatus status, FileListing listing) {}

    private Optional<Known> known = Optional.empty();

    FileListing read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return FileListing.EMPTY;
        }
        FileStatus status = FileStatus.of(file);
        if (known.filter(it -> it.file().equals(file) && it.status().equals(status))
                .isEmpty()) {
            known = Optional.of(new Known(file, status, FileListing.read(file)));
        }
        return known.orElseThrow().listing();
    }

    void write(FileListing listing, Path file) throws IOException {
        known = Optional.empty();
        listing.write(file);
        known = Optional.of(new Known(file, FileStatus.of(file), listing));
    }
}
