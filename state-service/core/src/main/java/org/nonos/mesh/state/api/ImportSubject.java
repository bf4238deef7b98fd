package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.capsule.Manifest;

/** Holds the verified manifest of a capsule that is about to be imported, and whether this node has its content already. */
public record ImportSubject(Manifest manifest, boolean held) {}
