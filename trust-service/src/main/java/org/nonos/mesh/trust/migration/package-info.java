/** Reads the trust layer's old records for the steps in {@code trust.service.migration}, because a shell decodes no record. */
@NullMarked
package org.nonos.mesh.trust.migration;

import org.jspecify.annotations.NullMarked;
