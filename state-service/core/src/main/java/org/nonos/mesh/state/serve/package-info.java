/** Answers the requests of remote nodes. */
@NullMarked
package org.nonos.mesh.state.serve;

import org.jspecify.annotations.NullMarked;
