/** What a feature module implements to join the gateway. The core knows features only through these types. */
@NullMarked
package org.nonos.mesh.gateway.service.feature;

import org.jspecify.annotations.NullMarked;
