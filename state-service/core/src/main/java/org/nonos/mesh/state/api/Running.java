package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.wire.Bytes32;

/** A capsule that the local runtime runs; the digest is the runtime's own, of what it loaded. */
public record Running(Bytes32 capsuleId, Bytes32 digest, long sinceMillis) {}
