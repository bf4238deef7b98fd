/** The roles of one node, put together. */
@NullMarked
package org.nonos.mesh.gateway.zone.node;

import org.jspecify.annotations.NullMarked;
