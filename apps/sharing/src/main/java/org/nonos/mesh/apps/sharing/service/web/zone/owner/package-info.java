/** The endpoints for the zones that this node owns. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.jspecify.annotations.NullMarked;
