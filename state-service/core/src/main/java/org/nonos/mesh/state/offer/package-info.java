/** What this node states about capsules: its holder records and receipts, and their delivery to storers. */
@NullMarked
package org.nonos.mesh.state.offer;

import org.jspecify.annotations.NullMarked;
