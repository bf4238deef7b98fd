/** The messages of the stream service {@code zone}, and tickets. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.message;

import org.jspecify.annotations.NullMarked;
