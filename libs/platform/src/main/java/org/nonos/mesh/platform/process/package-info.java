/** Starting and stopping processes. */
@NullMarked
package org.nonos.mesh.platform.process;

import org.jspecify.annotations.NullMarked;
