/** Verifies records from other nodes, and content found on the disk, before they enter the catalogue. */
@NullMarked
package org.nonos.mesh.state.intake;

import org.jspecify.annotations.NullMarked;
