/** Converts the trust layer's store of an earlier release. Each step is one transaction. */
@NullMarked
package org.nonos.mesh.trust.service.migration;

import org.jspecify.annotations.NullMarked;
