/** Runs ceremonies: their thread, files and local API. The rules are in {@code state.ceremony}. */
@NullMarked
package org.nonos.mesh.state.service.ceremony;

import org.jspecify.annotations.NullMarked;
