/** Connects follows to the settings, the state layer, the runtime, findings and metrics. */
@NullMarked
package org.nonos.mesh.apps.releases.service.follow;

import org.jspecify.annotations.NullMarked;
