/** What the roles need of a disk. A write that fails throws a {@code ZoneFailure}. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.store;

import org.jspecify.annotations.NullMarked;
