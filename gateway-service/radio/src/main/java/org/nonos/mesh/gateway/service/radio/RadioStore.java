package org.nonos.mesh.gateway.service.radio;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.radio.SignedSymbol;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the station keeps in {@code gateway/radio}: a journal for each object under way, each port's airtime, and the beacons' sequence. */
final class RadioStore {

    private static final Logger LOG = LoggerFactory.getLogger(RadioStore.class);
    private static final String JOURNAL = ".symbols";
    private static final String SEQUENCE = "sequence";
    private static final int MAX_JOURNAL_BYTES = 24 << 20;

    private final Path folder;
    private long savedSequence;

    RadioStore(Path gatewayFolder) {
        this.folder = gatewayFolder.resolve("radio");
    }

    private Path journal(ObjectHead head) {
        return folder.resolve(
                String.join("-", head.name(), head.kind().id(), head.length() + "", head.symbolBytes() + JOURNAL));
    }

    /** A symbol that does not reach the disk is lost only with a restart, and another takes its place. */
    void keep(SignedSymbol symbol) {
        try (FileChannel file = FileChannel.open(
                made(journal(symbol.symbol().head())), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            if (file.size() < MAX_JOURNAL_BYTES) {
                file.write(ByteBuffer.wrap(symbol.encode()));
            }
        } catch (IOException e) {
            LOG.debug("a symbol is not kept on the disk", e);
        }
    }

    /** Before the operator is told that it is kept. */
    void sync(ObjectHead head) throws IOException {
        DurableFiles.sync(journal(head));
        DataFolder.syncFolder(folder);
    }

    void forget(ObjectHead head) {
        try {
            Files.deleteIfExists(journal(head));
        } catch (IOException e) {
            LOG.debug("a journal stays until the next start", e);
        }
    }

    /** One journal after the other. A torn end is cut off, so that what is added can be read. */
    void restore(Consumer<List<SignedSymbol>> reception) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(it -> it.toString().endsWith(JOURNAL)).toList()) {
                byte[] journal = read(file);
                List<SignedSymbol> symbols = SignedSymbol.ofJournal(journal);
                ByteArrayOutputStream whole = new ByteArrayOutputStream(journal.length);
                symbols.forEach(symbol -> whole.writeBytes(symbol.encode()));
                if (symbols.isEmpty()) {
                    Files.delete(file);
                } else if (whole.size() != journal.length) {
                    DataFolder.replacePrivateFile(file, whole.toByteArray());
                }
                reception.accept(symbols);
            }
        } catch (IOException | UncheckedIOException | StoreException e) {
            LOG.warn(
                    "what the radio had half received in {} cannot be read, and is collected again: {}",
                    folder,
                    e.getMessage());
        }
    }

    byte[] airtime(String port) {
        return read(folder.resolve(port + ".airtime"));
    }

    long sequence() {
        byte[] saved = read(folder.resolve(SEQUENCE));
        savedSequence = saved.length == Long.BYTES ? ByteBuffer.wrap(saved).getLong() : 0;
        return savedSequence;
    }

    /** Durable when it returns. */
    void saveAirtime(String port, byte[] airtime) {
        DataFolder.replacePrivateFile(made(folder.resolve(port + ".airtime")), airtime);
    }

    /** Likewise. */
    void saveSequence(long sequence) {
        if (sequence != savedSequence) {
            DataFolder.replacePrivateFile(
                    made(folder.resolve(SEQUENCE)),
                    ByteBuffer.allocate(Long.BYTES).putLong(sequence).array());
            savedSequence = sequence;
        }
    }

    private Path made(Path file) {
        try {
            if (!Files.isDirectory(folder)) {
                PrivateFiles.createFolder(folder);
            }
        } catch (IOException e) {
            LOG.debug("the folder is not made, which writing the file will tell", e);
        }
        return file;
    }

    private static byte[] read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_JOURNAL_BYTES + 2 * AirFrame.MAX_BYTES);
        } catch (NoSuchFileException e) {
            return new byte[0];
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }
}
