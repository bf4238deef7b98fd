/** Receipts together with their rings, for verifiers that never knew those rings. */
@NullMarked
package org.nonos.mesh.proof.export;

import org.jspecify.annotations.NullMarked;
