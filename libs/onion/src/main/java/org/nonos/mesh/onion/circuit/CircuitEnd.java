package org.nonos.mesh.onion.circuit;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nonos.mesh.onion.cell.DestroyReason;

/**
 * Why a circuit that began at this node ended, as the forwarding plane tells routing. Routing blames guards and relays for
 * ends that {@link #isOwnDoing} does not excuse, so an end for a reason of this node's own must be named here as such.
 */
public enum CircuitEnd {

    /** Routing asked for it. */
    ASKED(true),
    NOT_LINKED(true),
    LINK_CLOSED(true),
    CIRCUITS_FULL(true),
    CIRCUIT_ID_IN_USE(true),
    HANDLE_IN_USE(true),
    /** More cells waited for one link than may. */
    QUEUE_FULL(true),
    /** What waited in this node took more memory than it may. */
    MEMORY_FULL(true),
    HANDSHAKE_TOO_LONG(true),
    CANNOT_EXTEND(true),
    TOO_MANY_HOPS(true),
    BAD_KEY_MATERIAL(true),
    ROUTING_RESTARTED(true),
    /** A standing circuit did not confirm a stream soon. This node waits too briefly to blame anybody. */
    UNANSWERED(true),

    /** A hop did not answer a handshake. */
    TIMEOUT(false),
    /** A hop did not answer the change of keys. */
    CYCLE_TIMEOUT(false),
    /** A hop said what it must not say. */
    PROTOCOL(false),
    CELL_NOT_RECOGNISED(false),

    // The first hop closed the circuit, with its reason.
    DESTROYED_UNSPECIFIED(false),
    DESTROYED_PROTOCOL(false),
    DESTROYED_FINISHED(false),
    DESTROYED_RESOURCE_LIMIT(false),
    DESTROYED_UNREACHABLE(false),
    DESTROYED_LINK_CLOSED(false),
    DESTROYED_TIMEOUT(false),
    DESTROYED_SHUTTING_DOWN(false),

    // The last hop could not make the circuit longer, with its reason.
    EXTEND_FAILED_UNSPECIFIED(false),
    EXTEND_FAILED_PROTOCOL(false),
    EXTEND_FAILED_FINISHED(false),
    EXTEND_FAILED_RESOURCE_LIMIT(false),
    EXTEND_FAILED_UNREACHABLE(false),
    EXTEND_FAILED_LINK_CLOSED(false),
    EXTEND_FAILED_TIMEOUT(false),
    EXTEND_FAILED_SHUTTING_DOWN(false);

    private static final Map<String, CircuitEnd> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(CircuitEnd::code, Function.identity()));

    private final boolean ownDoing;
    private final String code;

    CircuitEnd(boolean ownDoing) {
        this.ownDoing = ownDoing;
        this.code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static CircuitEnd destroyed(DestroyReason reason) {
        return valueOf("DESTROYED_" + reason.name());
    }

    public static CircuitEnd extendFailed(DestroyReason reason) {
        return valueOf("EXTEND_FAILED_" + reason.name());
    }

    /** @return {@link #ASKED}, which blames nobody, for a code that this version does not know */
    public static CircuitEnd ofCode(String code) {
        return BY_CODE.getOrDefault(code, ASKED);
    }

    /** Whether nobody but this node had a part in it. */
    public boolean isOwnDoing() {
        return ownDoing;
    }

    /** Whether a hop refused the handshake, as it also does when it knows another anchor. */
    public boolean isRefusal() {
        return this == DESTROYED_PROTOCOL || this == EXTEND_FAILED_PROTOCOL;
    }

    /** In small letters with dashes, as metrics and events show it. */
    public String code() {
        return code;
    }
}
