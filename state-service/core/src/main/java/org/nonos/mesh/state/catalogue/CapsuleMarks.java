package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What the operator wants of capsules on this node's disk: which are never evicted, and which are offered to nobody. */
public final class CapsuleMarks {
    private static final int PINNED = 1;
    private static final int UNLISTED = 2;

    /** Stands for all capsules that others have published. */
    static final Bytes32 OF_OTHERS = Bytes32.ZERO;

    private final Map<Bytes32, Integer> marks = new HashMap<>();
    private long changes;

    public void restore(Bytes32 capsuleId, int bits) {
        marks.put(capsuleId, bits);
    }

    public boolean isPinned(Bytes32 capsuleId) {
        return (marks.getOrDefault(capsuleId, 0) & PINNED) != 0;
    }

    public boolean isUnlisted(Bytes32 capsuleId) {
        return (marks.getOrDefault(capsuleId, 0) & UNLISTED) != 0;
    }

    public List<Write> pin(Bytes32 capsuleId, boolean on) {
        return set(capsuleId, PINNED, on);
    }

    public List<Write> unlist(Bytes32 capsuleId, boolean on) {
        return set(capsuleId, UNLISTED, on);
    }

    public List<Write> clear(Bytes32 capsuleId) {
        return set(capsuleId, PINNED | UNLISTED, false);
    }

    long changes() {
        return changes;
    }

    private List<Write> set(Bytes32 capsuleId, int bits, boolean on) {
        int before = marks.getOrDefault(capsuleId, 0);
        int after = on ? before | bits : before & ~bits;
        if (after == before) {
            return List.of();
        }
        changes++;
        if (after == 0) {
            marks.remove(capsuleId);
            return List.of(Write.delete(Tables.MARK, capsuleId.toArray()));
        }
        marks.put(capsuleId, after);
        return List.of(Write.put(Tables.MARK, capsuleId.toArray(), new byte[] {(byte) after}));
    }
}
