/**
 * Services that hide where they are, after Tor's rend-spec-v3: the messages, and one step core for each role. {@link
 * org.nonos.mesh.rendezvous.RelayCore} is what every node does for all, {@link
 * org.nonos.mesh.rendezvous.HostCore} hosts services, {@link org.nonos.mesh.rendezvous.ClientCore} reaches them.
 */
@NullMarked
package org.nonos.mesh.rendezvous;

import org.jspecify.annotations.NullMarked;
