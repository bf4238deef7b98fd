/** The endpoints for being a mirror, using mirrors, seeding and denying. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.jspecify.annotations.NullMarked;
