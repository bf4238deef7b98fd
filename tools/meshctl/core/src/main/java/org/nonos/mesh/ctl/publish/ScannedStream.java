package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/** Content that is read only once, as from a pipe. Throws a {@link CtlFailure} in place of its end if it must not be published. */
public final class ScannedStream extends BlockInputStream {

    private final InputStream in;
    private final Path path;
    private final SecretScanner scanner;
    private final Optional<FileVersion> version;
    private final DatabaseCheck database;

    private ScannedStream(
            InputStream in, Path path, KnownSecrets known, Optional<FileVersion> version, DatabaseCheck database) {
        this.in = in;
        this.path = path;
        this.scanner = new SecretScanner(known, path.toString());
        this.version = version;
        this.database = database;
    }

    public static ScannedStream open(Path path, KnownSecrets known) throws IOException {
        DatabaseCheck database = new DatabaseCheck();
        return database.closingOnFailure(() -> open(path, known, database));
    }

    private static ScannedStream open(Path path, KnownSecrets known, DatabaseCheck database) throws IOException {
        boolean standardInput = path.equals(Source.STANDARD_INPUT);
        // A shell may have opened a file for it.
        Path file = standardInput ? SystemPaths.STANDARD_INPUT : path;
        Optional<FileVersion> version = isStored(file) ? Optional.of(FileVersion.of(file)) : Optional.empty();
        Optional<FileVersion> copy = database.copyIfInUse(path);
        if (copy.isPresent()) {
            return new ScannedStream(copy.get().open(), path, known, copy, database);
        }
        return new ScannedStream(
                standardInput ? System.in : Files.newInputStream(path), path, known, version, database);
    }

    /** The kernel's own files have no meaningful attributes. */
    static boolean isStored(Path file) {
        return Files.isRegularFile(file) && !SystemPaths.isKernelFile(file);
    }

    @Override
    int readBlock(byte[] bytes, int offset, int length) throws IOException {
        int got = in.read(bytes, offset, length);
        NodeSecrets.refuse(path, got < 0 ? scanner.finish() : scanner.update(bytes, offset, got));
        if (got < 0 && version.isPresent()) {
            version.get().requireUnchanged();
        }
        return got;
    }

    @Override
    public void close() throws IOException {
        try (database) {
            in.close();
        }
    }
}
