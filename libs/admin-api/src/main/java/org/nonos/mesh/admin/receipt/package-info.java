/** Proof receipts. */
@NullMarked
package org.nonos.mesh.admin.receipt;

import org.jspecify.annotations.NullMarked;
