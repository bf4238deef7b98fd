/** A directory: keeps heads and holder records, so that readers find them. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.directory;

import org.jspecify.annotations.NullMarked;
