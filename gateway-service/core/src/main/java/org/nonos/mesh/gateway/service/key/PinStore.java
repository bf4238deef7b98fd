package org.nonos.mesh.gateway.service.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.CopiedFile;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.wire.Decoded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the pins in the gateway's file {@code pins}. Links change them on event loops, so the file follows a moment later. */
public final class PinStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PinStore.class);
    private static final long DELAY_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 60_000;

    private final CopiedFile stored;
    private final PinTable table;
    private final AtomicBoolean unsaved = new AtomicBoolean();
    private boolean closed;

    /** @throws OperatorError when the file cannot be read */
    public PinStore(Path folder) {
        this.stored = new CopiedFile(folder.resolve("pins"));
        this.table = new PinTable(read(stored), () -> saveAfter(DELAY_MILLIS));
    }

    private static List<PinTable.Pin> read(CopiedFile stored) {
        Path file = stored.file();
        try {
            return switch (PinTable.parse(new String(stored.read().orElse(new byte[0]), StandardCharsets.ISO_8859_1))) {
                case Decoded.Ok<List<PinTable.Pin>>(var pins) -> pins;
                case Decoded.Refused<List<PinTable.Pin>> refused ->
                    throw new OperatorError(
                            "pins-damaged",
                            file + " is damaged: " + refused.detail()
                                    + "; restore it from a backup, or delete it so that the node learns its peers' keys again");
            };
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }

    /** Its changes are saved. */
    public PinTable table() {
        return table;
    }

    private void saveAfter(long millis) {
        if (!unsaved.getAndSet(true)) {
            CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(this::flush);
        }
    }

    /** Saves now. While the disk fails, the pins hold in memory. */
    public synchronized void flush() {
        if (closed || !unsaved.getAndSet(false)) {
            return;
        }
        try {
            stored.write(table.text().getBytes(StandardCharsets.US_ASCII));
        } catch (StoreException e) {
            LOG.warn("a restart would lose the latest changes to pinned keys: {}", e.getMessage());
            saveAfter(RETRY_MILLIS);
        }
    }

    @Override
    public synchronized void close() {
        flush();
        closed = true;
    }
}
