/** Tor and Anyone in the admin API. */
@NullMarked
package org.nonos.mesh.gateway.service.web.overlay;

import org.jspecify.annotations.NullMarked;
