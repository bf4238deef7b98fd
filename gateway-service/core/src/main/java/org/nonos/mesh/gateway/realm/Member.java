package org.nonos.mesh.gateway.realm;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Describes the keys of another node of a closed mesh.
 *
 * @param keys are fingerprints
 * @param reportedAtMillis is empty for a linked peer without a report, such as a guest
 */
public record Member(NodeId node, List<String> keys, boolean linked, Optional<Long> reportedAtMillis) {

    /** Compares a member's keys with this node's. */
    public enum State {
        CURRENT,
        /** It shares a key with this node, but lacks the preferred one. */
        LACKING,
        /** It has the preferred key, but also accepts one that this node does not list. */
        EXTRA,
        /** It shares no key with this node. */
        EXCLUDED
    }

    /** @param own are the fingerprints of this node's keys, with the preferred one first */
    public State state(List<String> own) {
        if (Collections.disjoint(keys, own)) {
            return State.EXCLUDED;
        }
        if (!keys.contains(own.getFirst())) {
            return State.LACKING;
        }
        return own.containsAll(keys) ? State.CURRENT : State.EXTRA;
    }
}
