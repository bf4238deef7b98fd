/** Peers, links, invitations, bans and circuits. */
@NullMarked
package org.nonos.mesh.admin.peer;

import org.jspecify.annotations.NullMarked;
