/** The endpoints for follows. */
@NullMarked
package org.nonos.mesh.apps.releases.service.web.follow;

import org.jspecify.annotations.NullMarked;
