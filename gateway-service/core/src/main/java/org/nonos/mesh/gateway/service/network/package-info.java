/** Keeps the node in step with its surroundings: interfaces, the router, the time of day. */
@NullMarked
package org.nonos.mesh.gateway.service.network;

import org.jspecify.annotations.NullMarked;
