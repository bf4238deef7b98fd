/** The endpoints for reading zones, and for petnames. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.jspecify.annotations.NullMarked;
