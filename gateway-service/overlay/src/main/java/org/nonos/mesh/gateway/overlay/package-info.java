/** The dialogues with a Tor or Anyone daemon and with a pluggable transport, without their sockets and processes. */
@NullMarked
package org.nonos.mesh.gateway.overlay;

import org.jspecify.annotations.NullMarked;
