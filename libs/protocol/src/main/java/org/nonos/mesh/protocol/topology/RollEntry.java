package org.nonos.mesh.protocol.topology;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** How a node is reached, signed by itself: by a line if it can be dialled, else by its doors. The first byte says which. */
public sealed interface RollEntry permits RollLine, DoorList {

    NodeId node();

    /** UTC. */
    long issuedMillis();

    /** Neither over nor issued too far ahead of the clock. */
    boolean isCurrent(long nowMillis);

    byte[] encode();

    /** Reads and verifies; refuses what {@link RollLine#decode} and {@link DoorList#decode} do. */
    static Decoded<RollEntry> decode(byte[] bytes) {
        return DoorList.begins(bytes)
                ? DoorList.decode(bytes).then(Decoded::ok)
                : RollLine.decode(bytes).then(Decoded::ok);
    }

    /** As {@link #decode}, without a look at the signature. */
    static Decoded<RollEntry> read(byte[] bytes) {
        return DoorList.begins(bytes)
                ? DoorList.read(bytes).then(Decoded::ok)
                : RollLine.read(bytes).then(Decoded::ok);
    }
}
