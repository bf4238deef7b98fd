/** Decides what a node with a monthly traffic limit may still do. The rules are in docs/spec/link.md. */
@NullMarked
package org.nonos.mesh.gateway.traffic;

import org.jspecify.annotations.NullMarked;
