package org.nonos.mesh.state.fetch;

import java.util.LinkedHashMap;
import java.util.Map;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;

/** The reads of parts of capsules. They store no content, are in no list of transfers, and end with their reader. */
public final class RangeReads {
    static final int MAX_READS = 8;

    private static final String OVER = "This read has already ended. Start it again.";

    private final Transfer.Parts parts;
    private final Map<Long, RangeRead> reads = new LinkedHashMap<>();

    public RangeReads(Transfer.Parts parts) {
        this.parts = parts;
    }

    public void take(StateInput.OfRange input, long nowMillis, Effects<StateEffect> out) {
        RangeRead read = reads.get(input.read());
        switch (input) {
            case StateInput.OpenRange open -> out.add(new StateEffect.Answer<>(open.ask(), open(open, nowMillis, out)));
            case StateInput.ReadRange(long _, var ask) -> {
                if (read == null) {
                    out.add(new StateEffect.Answer<>(ask, Reply.refused(Reply.Why.NOT_FOUND, OVER)));
                } else {
                    read.await(ask);
                }
            }
            case StateInput.CloseRange(long number) -> {
                if (read != null) {
                    reads.remove(number);
                    read.abort(OVER, nowMillis, out);
                    parts.catalogue().release(read.capsuleId());
                }
            }
        }
    }

    private Reply<Bytes32> open(StateInput.OpenRange open, long nowMillis, Effects<StateEffect> out) {
        Tables.StoredManifest stored = parts.catalogue().manifest(open.capsuleId());
        if (stored == null) {
            return Reply.refused(
                    Reply.Why.NOT_FOUND,
                    "No manifest of this capsule is known here. Check the id, or try again after its"
                            + " announcement has arrived.");
        }
        if (reads.size() >= MAX_READS) {
            return Reply.refused(Reply.Why.BUSY, MAX_READS + " ranges are being fetched already; try again.");
        }
        RangeRead read = new RangeRead(stored.manifest(), open.first(), open.last(), parts, nowMillis);
        reads.put(open.read(), read);
        parts.catalogue().use(open.capsuleId());
        read.tick(nowMillis, out);
        return Reply.given(open.capsuleId());
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        reads.values().forEach(read -> read.tick(nowMillis, out));
    }

    /** After each input. */
    public void deliver(long nowMillis, Effects<StateEffect> out) {
        reads.values().forEach(read -> read.deliver(nowMillis, out));
    }

    /** Fails every read of the capsule. */
    public void abort(Bytes32 capsuleId, String sentence, long nowMillis, Effects<StateEffect> out) {
        reads.values().stream()
                .filter(read -> read.capsuleId().equals(capsuleId))
                .forEach(read -> read.abort(sentence, nowMillis, out));
    }

    public boolean isIdle() {
        return reads.isEmpty();
    }
}
