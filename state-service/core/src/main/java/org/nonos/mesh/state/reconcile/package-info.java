/** Exchanges state roots with linked peers, and fetches the records in which they differ. */
@NullMarked
package org.nonos.mesh.state.reconcile;

import org.jspecify.annotations.NullMarked;
