/** This node's own capsules: publishing, importing, running, repairing, evicting, and the operator's queries. */
@NullMarked
package org.nonos.mesh.state.holding;

import org.jspecify.annotations.NullMarked;
