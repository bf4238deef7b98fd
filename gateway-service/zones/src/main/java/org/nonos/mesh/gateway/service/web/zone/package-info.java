/** What the endpoints for zones share. */
@NullMarked
package org.nonos.mesh.gateway.service.web.zone;

import org.jspecify.annotations.NullMarked;
