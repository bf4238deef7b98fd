/** Running and serving capsules. */
@NullMarked
package org.nonos.mesh.admin.run;

import org.jspecify.annotations.NullMarked;
