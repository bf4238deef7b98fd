/** Zones: sharing, reading, names and mirrors. Links are secrets, so they travel in bodies and no record prints them. */
@NullMarked
package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.NullMarked;
