/** A reader: resolves names and fetches files. Nothing here is served or announced. */
@NullMarked
package org.nonos.mesh.gateway.zone.reader;

import org.jspecify.annotations.NullMarked;
