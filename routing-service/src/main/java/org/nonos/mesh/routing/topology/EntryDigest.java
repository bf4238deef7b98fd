package org.nonos.mesh.routing.topology;

import java.nio.ByteBuffer;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.wire.Hashes;

/** Tells whether two nodes hold the same entries: the exclusive or of the first eight bytes of their hashes. */
final class EntryDigest {

    private long value;

    /** An entry comes or goes. */
    void toggle(RollEntry entry) {
        value ^= ByteBuffer.wrap(Hashes.domain("roll-entry", entry.encode()).toArray())
                .getLong();
    }

    long value() {
        return value;
    }
}
