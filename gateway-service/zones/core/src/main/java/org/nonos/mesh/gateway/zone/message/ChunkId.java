package org.nonos.mesh.gateway.zone.message;

import org.nonos.mesh.protocol.wire.Bytes32;

/** @param pack its capsule id */
public record ChunkId(Bytes32 pack, int index) {}
