package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.wire.Bytes32;

/** A file of content on this node's disk, whole or not. */
public record StoredContent(Bytes32 capsuleId, long bytes, long writtenAtMillis) {}
