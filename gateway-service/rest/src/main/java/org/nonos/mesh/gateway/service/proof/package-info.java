/** Decides which attached proofs a reader or this node accepts. The state layer has verified them and compares them with the content. */
@NullMarked
package org.nonos.mesh.gateway.service.proof;

import org.jspecify.annotations.NullMarked;
