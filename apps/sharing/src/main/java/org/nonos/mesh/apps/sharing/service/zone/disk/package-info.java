/** The files in which the gateway keeps zones. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.zone.disk;

import org.jspecify.annotations.NullMarked;
