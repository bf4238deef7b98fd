/** How features call the other layers, read a caller's arguments and fail, whichever protocol the caller speaks. */
@NullMarked
package org.nonos.mesh.gateway.service.call;

import org.jspecify.annotations.NullMarked;
