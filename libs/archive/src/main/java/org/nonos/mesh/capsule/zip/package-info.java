/** Finds and reads single files of a large ZIP archive from a stranger, in little memory. */
@NullMarked
package org.nonos.mesh.capsule.zip;

import org.jspecify.annotations.NullMarked;
