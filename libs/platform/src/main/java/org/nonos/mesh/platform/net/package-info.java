/** The default router, and sharing a TCP port. */
@NullMarked
package org.nonos.mesh.platform.net;

import org.jspecify.annotations.NullMarked;
