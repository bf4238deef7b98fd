/** Converts stored data of earlier releases. Each owner of data lists its steps, and the runner applies them before any ordinary reader runs. */
@NullMarked
package org.nonos.mesh.platform.migration;

import org.jspecify.annotations.NullMarked;
