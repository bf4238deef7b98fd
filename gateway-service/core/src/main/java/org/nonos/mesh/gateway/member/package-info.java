/** Remembers the nodes that the operator expects to be there, and decides when the missing ones are dialled. */
@NullMarked
package org.nonos.mesh.gateway.member;

import org.jspecify.annotations.NullMarked;
