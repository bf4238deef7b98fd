/** These endpoints publish, list, undo and promote the releases of one label. */
@NullMarked
package org.nonos.mesh.apps.releases.service.web.release;

import org.jspecify.annotations.NullMarked;
