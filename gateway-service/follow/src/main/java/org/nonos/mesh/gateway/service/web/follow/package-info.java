/** The endpoints for follows. */
@NullMarked
package org.nonos.mesh.gateway.service.web.follow;

import org.jspecify.annotations.NullMarked;
