/** These endpoints publish, list, undo and promote the releases of one label. */
@NullMarked
package org.nonos.mesh.gateway.service.web.zone.release;

import org.jspecify.annotations.NullMarked;
