/** Converts the follows, reports and label histories of an earlier release. Each step replaces one row at a time. */
@NullMarked
package org.nonos.mesh.apps.releases.service.follow.migration;

import org.jspecify.annotations.NullMarked;
