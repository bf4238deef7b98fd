/** What differs between Linux, macOS and Windows. It serves the node and its command line, and is no stable API. */
@NullMarked
package org.nonos.mesh.platform;

import org.jspecify.annotations.NullMarked;
