/** Commands for receipts, proofs and key ceremonies. */
@NullMarked
package org.nonos.mesh.ctl.command.proof;

import org.jspecify.annotations.NullMarked;
