/** Groth16 key ceremonies. */
@NullMarked
package org.nonos.mesh.admin.ceremony;

import org.jspecify.annotations.NullMarked;
