/** This node and the mesh around it. */
@NullMarked
package org.nonos.mesh.gateway.service.web.mesh;

import org.jspecify.annotations.NullMarked;
