/** Enforces the monthly traffic limit: it stores the count, and tells links, the forwarding plane and discovery about each new stage. */
@NullMarked
package org.nonos.mesh.gateway.service.traffic;

import org.jspecify.annotations.NullMarked;
