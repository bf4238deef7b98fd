/** Runs the core in its loop with the layer's settings, connects it to the other layers, and dispatches its effects. */
@NullMarked
package org.nonos.mesh.state.service.runtime;

import org.jspecify.annotations.NullMarked;
