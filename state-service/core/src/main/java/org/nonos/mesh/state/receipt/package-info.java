/** What the state layer reads from a receipt, and how it has receipts verified. */
@NullMarked
package org.nonos.mesh.state.receipt;

import org.jspecify.annotations.NullMarked;
