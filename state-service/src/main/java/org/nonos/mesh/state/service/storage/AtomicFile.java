package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.nonos.mesh.platform.file.DurableFiles;

/** Replaces a small file durably: a crash leaves the old content or the new. */
public final class AtomicFile {

    private AtomicFile() {}

    public static void write(Path file, byte[] content) {
        try {
            DurableFiles.replace(file, content, ".draft");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
