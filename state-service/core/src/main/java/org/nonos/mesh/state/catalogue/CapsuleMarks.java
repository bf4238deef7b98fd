package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Says of each copy whether the operator has pinned it, whether it is unlisted, and who its {@link BaseOwner} is. Without a base owner's
 * bit, a listed copy is the operator's and an unlisted one is the cache's, which also covers the marks of earlier releases.
 */
public final class CapsuleMarks {
    private static final int PINNED = 1;
    private static final int UNLISTED = 2;
    private static final int ONLY_CLAIMED = 4;
    private static final int LISTED_CACHE = 8;
    private static final int WITHDRAWN = 64;
    private static final int KEEPING = UNLISTED | ONLY_CLAIMED | LISTED_CACHE;

    private static final int ORIGINS = PartsOrigin.UNLISTED.bit | PartsOrigin.DIRECT.bit;

    /** Stands for all capsules that others have published. */
    static final Bytes32 OF_OTHERS = Bytes32.ZERO;

    private final Map<Bytes32, Integer> marks = new HashMap<>();
    private long changes;

    /**
     * Says how the parts of an unfinished copy have come. A fetch that resumes asks only for the rest, so a holder can link it to the
     * fetch before. A direct fetch and an unlisted one therefore never use each other's parts.
     */
    public enum PartsOrigin {
        UNLISTED(16),
        DIRECT(32);

        private final int bit;

        PartsOrigin(int bit) {
            this.bit = bit;
        }
    }

    public void restore(Bytes32 capsuleId, int bits) {
        marks.put(capsuleId, bits);
    }

    public boolean isPinned(Bytes32 capsuleId) {
        return (marks.getOrDefault(capsuleId, 0) & PINNED) != 0;
    }

    public boolean isUnlisted(Bytes32 capsuleId) {
        return (marks.getOrDefault(capsuleId, 0) & UNLISTED) != 0;
    }

    /** Returns the base owner that the copy has when it is not pinned. */
    public BaseOwner baseOwner(Bytes32 capsuleId) {
        int bits = marks.getOrDefault(capsuleId, 0);
        if ((bits & ONLY_CLAIMED) != 0) {
            return BaseOwner.NOBODY;
        }
        return (bits & KEEPING) == 0 ? BaseOwner.OPERATOR : BaseOwner.CACHE;
    }

    /** Returns the capsules that have any mark. */
    public Stream<Bytes32> marked() {
        return marks.keySet().stream().filter(id -> !id.equals(OF_OTHERS));
    }

    public List<Write> pin(Bytes32 capsuleId, boolean on) {
        return set(capsuleId, PINNED, on ? PINNED : 0);
    }

    /** A copy of the operator is always listed. */
    List<Write> keep(Bytes32 capsuleId, BaseOwner baseOwner, boolean listed) {
        return set(
                capsuleId,
                KEEPING,
                switch (baseOwner) {
                    case OPERATOR -> 0;
                    case CACHE -> listed ? LISTED_CACHE : UNLISTED;
                    case NOBODY -> listed ? ONLY_CLAIMED : ONLY_CLAIMED | UNLISTED;
                });
    }

    List<Write> unlist(Bytes32 capsuleId, boolean on) {
        return set(capsuleId, UNLISTED, on ? UNLISTED : 0);
    }

    List<Write> clear(Bytes32 capsuleId) {
        return set(capsuleId, PINNED | KEEPING | ORIGINS | WITHDRAWN, 0);
    }

    boolean isWithdrawn(Bytes32 capsuleId) {
        return (marks.getOrDefault(capsuleId, 0) & WITHDRAWN) != 0;
    }

    /** Remembers a copy's withdrawal after the manifest that announced it has ended. */
    List<Write> withdraw(Bytes32 capsuleId) {
        return set(capsuleId, WITHDRAWN, WITHDRAWN);
    }

    public boolean hasParts(Bytes32 capsuleId, PartsOrigin origin) {
        return (marks.getOrDefault(capsuleId, 0) & origin.bit) != 0;
    }

    public List<Write> noteParts(Bytes32 capsuleId, PartsOrigin origin) {
        return set(capsuleId, origin.bit, origin.bit);
    }

    /** Forgets the origin of a copy that is now complete or empty. */
    public List<Write> forgetParts(Bytes32 capsuleId) {
        return set(capsuleId, ORIGINS, 0);
    }

    long changes() {
        return changes;
    }

    private List<Write> set(Bytes32 capsuleId, int mask, int bits) {
        int before = marks.getOrDefault(capsuleId, 0);
        int after = (before & ~mask) | bits;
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
