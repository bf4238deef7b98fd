/** TCP services exposed in the mesh. */
@NullMarked
package org.nonos.mesh.admin.expose;

import org.jspecify.annotations.NullMarked;
