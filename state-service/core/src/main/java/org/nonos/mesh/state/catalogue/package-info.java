/** The manifests, receipts and holder records that a node keeps, their limits, and their rows in the store. */
@NullMarked
package org.nonos.mesh.state.catalogue;

import org.jspecify.annotations.NullMarked;
