/** Converts the hosted capsules of an earlier release. */
@NullMarked
package org.nonos.mesh.gateway.service.runtime.migration;

import org.jspecify.annotations.NullMarked;
