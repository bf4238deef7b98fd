package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small private file that no peer can supply, with a second copy that has a checksum. A damaged file is restored from that copy when it
 * is read. The old copy is deleted durably before a change is acknowledged, so a power cut may cost the copy, but never brings old content back.
 */
public record CopiedFile(Path file, Path copy) {

    private static final Logger LOG = LoggerFactory.getLogger(CopiedFile.class);
    private static final String CHECKSUM_NAME = "copy";
    private static final byte[] NO_KEY = {};

    /** Keeps the copy beside the file. */
    public CopiedFile(Path file) {
        this(file, file.resolveSibling(file.getFileName() + "-copy"));
    }

    /**
     * Returns the content, or nothing if the file does not exist.
     *
     * @param isSound says whether content that differs from the copy is a change, and not damage
     */
    public Optional<byte[]> read(Predicate<byte[]> isSound) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        byte[] content = Files.readAllBytes(file);
        Optional<byte[]> copied = readCopy();
        if (copied.filter(it -> Arrays.equals(it, content)).isPresent()) {
            return copied;
        }
        if (isSound.test(content)) {
            writeCopy(content);
        } else if (copied.isPresent()) {
            restore(copied.get());
            return copied;
        }
        return Optional.of(content);
    }

    /** Reads a file that only the node changes, and whose content has no check of its own. */
    public Optional<byte[]> read() throws IOException {
        return read(_ -> readCopy().isEmpty());
    }

    private void restore(byte[] content) {
        // A zone's file is named after that zone, which no log may show.
        LOG.warn("A file in {} was damaged, and the node uses its second copy. Check the disk.", file.getParent());
        try {
            DurableFiles.replace(file, content);
        } catch (IOException _) {
            // The next read takes the copy again.
        }
    }

    /** @throws StoreException if the file cannot be written, and then still has its old content */
    public void write(byte[] content) {
        DataFolder.replacePrivateFile(file, content);
        writeCopy(content);
    }

    /** Deletes the copy durably. That must precede the deletion of a file that holds a secret. */
    public void deleteCopy() throws IOException {
        if (Files.deleteIfExists(copy)) {
            DataFolder.syncFolder(Objects.requireNonNull(copy.getParent()));
        }
    }

    private Optional<byte[]> readCopy() {
        try {
            byte[] stored = Files.readAllBytes(copy);
            return Optional.of(stored)
                    .filter(it -> RowChecksum.isIntact(CHECKSUM_NAME, NO_KEY, it))
                    .map(it -> Arrays.copyOf(it, it.length - Integer.BYTES));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void writeCopy(byte[] content) {
        try {
            deleteCopy();
            DataFolder.createPrivate(Objects.requireNonNull(copy.getParent()));
            try (FileChannel channel =
                    PrivateFiles.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(channel).write(RowChecksum.append(CHECKSUM_NAME, NO_KEY, content));
            }
        } catch (IOException _) {
            // The file itself is durable, and a copy that is missing or incomplete is not used.
        }
    }
}
