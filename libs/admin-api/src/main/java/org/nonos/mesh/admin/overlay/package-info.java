/** Tor and Anyone. */
@NullMarked
package org.nonos.mesh.admin.overlay;

import org.jspecify.annotations.NullMarked;
