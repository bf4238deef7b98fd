/** The sockets, files and processes by which Tor, Anyone or obfs4 carry links. */
@NullMarked
package org.nonos.mesh.gateway.service.overlay;

import org.jspecify.annotations.NullMarked;
