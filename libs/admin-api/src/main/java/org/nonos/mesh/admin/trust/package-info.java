/** Trust scores and rings. */
@NullMarked
package org.nonos.mesh.admin.trust;

import org.jspecify.annotations.NullMarked;
