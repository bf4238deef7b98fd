/** The node's event stream, and notices between operators. */
@NullMarked
package org.nonos.mesh.admin.event;

import org.jspecify.annotations.NullMarked;
