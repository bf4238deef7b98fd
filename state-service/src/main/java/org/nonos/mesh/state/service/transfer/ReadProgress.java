package org.nonos.mesh.state.service.transfer;

import java.util.function.Consumer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateInput;

/** Tells the core how far a pass over stored content has come. A short pass reports nothing. */
final class ReadProgress {
    static final long STEP_BYTES = 16L << 20;

    private final Bytes32 capsuleId;
    private final Consumer<StateInput> inbox;
    private long readBytes;

    ReadProgress(Bytes32 capsuleId, Consumer<StateInput> inbox) {
        this.capsuleId = capsuleId;
        this.inbox = inbox;
    }

    void add(long bytes) {
        long steps = readBytes / STEP_BYTES;
        readBytes += bytes;
        if (readBytes / STEP_BYTES > steps) {
            inbox.accept(new StateInput.ContentRead(capsuleId, readBytes));
        }
    }
}
