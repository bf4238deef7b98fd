/** The endpoints for reading zones, and for petnames. */
@NullMarked
package org.nonos.mesh.gateway.service.web.zone.reader;

import org.jspecify.annotations.NullMarked;
