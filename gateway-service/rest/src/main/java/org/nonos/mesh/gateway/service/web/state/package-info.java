/** State roots. */
@NullMarked
package org.nonos.mesh.gateway.service.web.state;

import org.jspecify.annotations.NullMarked;
