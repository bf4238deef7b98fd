/** Many connections over one rendezvous; see docs/spec/services.md. */
@NullMarked
package org.nonos.mesh.gateway.multiplex;

import org.jspecify.annotations.NullMarked;
