package org.nonos.mesh.state.ceremony;

import org.nonos.mesh.protocol.wire.Bytes32;

/** A key that this node has accepted, of which ceremony and when, in nanoseconds since 1970. */
public record AcceptedKey(Bytes32 ceremonyId, Bytes32 keyId, long acceptedAtNanos) {}
