/** Reads links and names through a node, and writes what strangers have shared to disk. */
@NullMarked
package org.nonos.mesh.ctl.get;

import org.jspecify.annotations.NullMarked;
