/** Blocking calls into the core, and its answers as messages of the local API. */
@NullMarked
package org.nonos.mesh.state.service.call;

import org.jspecify.annotations.NullMarked;
