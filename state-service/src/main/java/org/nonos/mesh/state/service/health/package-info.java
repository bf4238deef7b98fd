/** The layer's metrics and findings. */
@NullMarked
package org.nonos.mesh.state.service.health;

import org.jspecify.annotations.NullMarked;
