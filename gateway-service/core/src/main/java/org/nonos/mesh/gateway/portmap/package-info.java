/** Asking a home router to pass a port on: PCP, NAT-PMP and UPnP. */
@NullMarked
package org.nonos.mesh.gateway.portmap;

import org.jspecify.annotations.NullMarked;
