/** An owner: writes versions, places them on mirrors, renews heads, and serves what no mirror has. */
@NullMarked
package org.nonos.mesh.gateway.zone.owner;

import org.jspecify.annotations.NullMarked;
