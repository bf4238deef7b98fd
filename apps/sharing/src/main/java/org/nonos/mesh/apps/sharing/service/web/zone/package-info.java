/** What the endpoints for zones share. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.web.zone;

import org.jspecify.annotations.NullMarked;
