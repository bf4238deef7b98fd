/** Reads settings as people write them. The node and the command both use this package, so they agree on what a file says. */
@NullMarked
package org.nonos.mesh.protocol.settings;

import org.jspecify.annotations.NullMarked;
