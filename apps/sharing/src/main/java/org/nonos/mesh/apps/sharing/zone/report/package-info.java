/** Directories and mirrors keep the sealed reports of followers here, without being able to read them. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.report;

import org.jspecify.annotations.NullMarked;
