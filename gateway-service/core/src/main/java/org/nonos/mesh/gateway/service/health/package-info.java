/** How the gateway's parts tell the operator what is wrong with them. */
@NullMarked
package org.nonos.mesh.gateway.service.health;

import org.jspecify.annotations.NullMarked;
