/** Streams that this node opens to remote nodes, and which nodes it asks first. */
@NullMarked
package org.nonos.mesh.state.remote;

import org.jspecify.annotations.NullMarked;
