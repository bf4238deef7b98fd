/** Endpoints about this node's own process: settings, log and traffic. */
@NullMarked
package org.nonos.mesh.gateway.service.web.node;

import org.jspecify.annotations.NullMarked;
