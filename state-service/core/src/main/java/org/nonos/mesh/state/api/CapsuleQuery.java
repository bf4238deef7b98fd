package org.nonos.mesh.state.api;

import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Chooses one page of the known capsules.
 *
 * @param patches lists only patches if it is true, and all other capsules if it is false
 * @param newestFirst orders by time instead of by id; it must be true with a publisher or a name, and false for patches
 * @param heldOnly leaves out what this node does not hold
 * @param cursor is the previous page's {@link CapsulePage#nextCursor}, or empty for the first page
 */
public record CapsuleQuery(
        boolean patches,
        boolean newestFirst,
        Optional<NodeId> publisher,
        Optional<String> name,
        boolean heldOnly,
        String cursor,
        int limit) {

    private static final Pattern ID_CURSOR = Pattern.compile("([0-9a-f]{64})?");
    private static final Pattern TIME_CURSOR = Pattern.compile("([0-9a-f]{80})?");

    public CapsuleQuery {
        if (!(newestFirst ? TIME_CURSOR : ID_CURSOR).matcher(cursor).matches()) {
            throw new IllegalArgumentException("The cursor is not valid. Use the nextCursor of the previous page.");
        }
        if (newestFirst ? patches : publisher.isPresent() || name.isPresent()) {
            throw new IllegalArgumentException("This list cannot be filtered in this order.");
        }
    }

    /** Chooses the first page of all capsules, in the order of their ids. */
    public static CapsuleQuery first(int limit) {
        return new CapsuleQuery(false, false, Optional.empty(), Optional.empty(), false, "", limit);
    }
}
