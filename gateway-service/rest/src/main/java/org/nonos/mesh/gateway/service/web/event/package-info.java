/** What happens on this node and in the mesh. */
@NullMarked
package org.nonos.mesh.gateway.service.web.event;

import org.jspecify.annotations.NullMarked;
