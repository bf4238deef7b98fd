/** Converts the hosted capsules of an earlier release. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.runtime.migration;

import org.jspecify.annotations.NullMarked;
