/** These classes read the key file of a closed mesh, keep the roster of its members on disk, and report on both. */
@NullMarked
package org.nonos.mesh.gateway.service.realm;

import org.jspecify.annotations.NullMarked;
