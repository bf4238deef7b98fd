package org.nonos.mesh.gateway.service.link;

/** Tells a link's handler that its bytes pass a slow line, in one direction or the other. */
enum Trickle {
    READS,
    WRITES
}
