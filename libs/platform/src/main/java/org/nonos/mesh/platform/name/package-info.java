/** Which names a disk can hold, and substitutes for the others: {@code docs/reference/file-names.md}. */
@NullMarked
package org.nonos.mesh.platform.name;

import org.jspecify.annotations.NullMarked;
