/** How long to pause before trying something again. */
@NullMarked
package org.nonos.mesh.protocol.retry;

import org.jspecify.annotations.NullMarked;
