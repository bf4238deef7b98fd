package org.nonos.mesh.state.fetch;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.TransferState;

/** Hands some generations of a capsule to one reader, in order, and fetches no further ahead of it than a window. */
final class RangeRead {
    /** At most 3 MiB. */
    static final int WINDOW_GENERATIONS = 8;

    private final Transfer transfer;
    private final Map<Integer, List<byte[]>> arrived = new HashMap<>();
    private @Nullable Ask<Reply<List<byte[]>>> waiting;
    private int next;

    RangeRead(Manifest manifest, int first, int last, Transfer.Parts parts, long nowMillis) {
        BitSet wanted = new BitSet();
        wanted.set(first, last + 1);
        this.next = first;
        this.transfer = new Transfer(
                HexFormat.of().toHexDigits(parts.random().nextLong()),
                manifest,
                FetchOptions.DEFAULT,
                parts,
                nowMillis,
                Optional.of(new Transfer.Range(
                        wanted,
                        WINDOW_GENERATIONS,
                        (complete, _) -> arrived.put(complete.generation(), complete.chunks()))));
    }

    Bytes32 capsuleId() {
        return transfer.manifest().capsuleId();
    }

    void await(Ask<Reply<List<byte[]>>> ask) {
        waiting = ask;
    }

    /** Answers the reader if its generation has come, or never will. */
    void deliver(long nowMillis, Effects<StateEffect> out) {
        List<byte[]> chunks = waiting == null ? null : arrived.remove(next);
        if (chunks != null) {
            answer(Reply.given(chunks), out);
            transfer.stored(List.of(next++), nowMillis, out);
        } else if (transfer.state() == TransferState.FAILED) {
            answer(Reply.refused(Reply.Why.FETCH_FAILED, transfer.failure()), out);
        }
    }

    /** The empty answer lets the reader see whether its own caller is still there. */
    void tick(long nowMillis, Effects<StateEffect> out) {
        transfer.advance(nowMillis, out);
        answer(Reply.given(List.of()), out);
    }

    private void answer(Reply<List<byte[]>> reply, Effects<StateEffect> out) {
        if (waiting != null) {
            out.add(new StateEffect.Answer<>(waiting, reply));
            waiting = null;
        }
    }

    void abort(String sentence, long nowMillis, Effects<StateEffect> out) {
        arrived.clear();
        transfer.fail(sentence, nowMillis, out);
    }
}
