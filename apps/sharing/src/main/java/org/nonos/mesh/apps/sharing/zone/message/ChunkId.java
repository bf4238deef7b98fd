package org.nonos.mesh.apps.sharing.zone.message;

import org.nonos.mesh.protocol.wire.Bytes32;

/** @param pack its capsule id */
public record ChunkId(Bytes32 pack, int index) {}
