/** Gives the zone roles their circuits, threads, settings and metrics. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.zone;

import org.jspecify.annotations.NullMarked;
