/** Converts the zones' files of an earlier release. Each step replaces one file at a time. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.zone.migration;

import org.jspecify.annotations.NullMarked;
