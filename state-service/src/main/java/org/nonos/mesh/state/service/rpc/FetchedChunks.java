package org.nonos.mesh.state.service.rpc;

import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.runtime.StateEngine;

/** Consecutive chunks of a capsule that is not held: from the disk up to the first that is missing, then from holders. */
final class FetchedChunks implements AutoCloseable {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final StateEngine engine;
    private final Bytes32 capsuleId;
    private final ShardLayout layout;
    private final int lastIndex;
    private final long number = NUMBERS.incrementAndGet();
    private boolean opened;
    private List<byte[]> generation = List.of();

    FetchedChunks(StateEngine engine, Bytes32 capsuleId, ShardLayout layout, int lastIndex) {
        this.engine = engine;
        this.capsuleId = capsuleId;
        this.layout = layout;
        this.lastIndex = lastIndex;
    }

    /**
     * Blocks until the chunk is there.
     *
     * @throws StatusRuntimeException if no holder delivers it, or the caller has cancelled
     */
    byte[] read(int index, BooleanSupplier cancelled) {
        int width = layout.coding().dataShards();
        if (!opened) {
            Optional<byte[]> stored = stored(index);
            if (stored.isPresent()) {
                return stored.get();
            }
            opened = true;
            engine.core()
                    .<Bytes32>request(
                            ask -> new StateInput.OpenRange(number, capsuleId, index / width, lastIndex / width, ask));
        }
        if (index % width == 0) {
            generation = List.of();
        }
        while (generation.isEmpty()) {
            if (cancelled.getAsBoolean()) {
                throw Status.CANCELLED.asRuntimeException();
            }
            generation = engine.core().request(ask -> new StateInput.ReadRange(number, ask));
        }
        return generation.get(index % width);
    }

    private Optional<byte[]> stored(int index) {
        if (!engine.core().<Boolean>ask(ask -> new StateInput.AskPartsReadable(capsuleId, ask))) {
            return Optional.empty();
        }
        try {
            return engine.shards().chunk(capsuleId, layout, index);
        } catch (IOException unreadable) {
            // Holders have it too.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        if (opened) {
            engine.tell(new StateInput.CloseRange(number));
        }
    }
}
