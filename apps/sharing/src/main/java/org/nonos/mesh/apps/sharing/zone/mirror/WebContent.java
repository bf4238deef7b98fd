package org.nonos.mesh.apps.sharing.zone.mirror;

import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What a browser may have of a zone, which it names by its hash. Calls block on the disk, and never on the network. */
public interface WebContent {
    sealed interface Answer {}

    record Served(byte[] bytes) implements Answer {}

    enum Refusal implements Answer {
        /** Also without either consent, so that a visitor cannot find out what else the mirror stores. */
        UNKNOWN,
        WITHDRAWN,
        EXPIRED,
        /** The zone has a newer version, which this mirror does not have. */
        SUPERSEDED,
        NOT_HELD,
        BUDGET_SPENT
    }

    Answer head(Bytes32 zone);

    Answer chunk(Bytes32 zone, ChunkId id);

    /** Charges the budget of the zone's ticket for bytes that were sent to a visitor. An answer alone costs nothing. */
    void charge(Bytes32 zone, int sentBytes);
}
