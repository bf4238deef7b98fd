/** Endpoints that run capsules. */
@NullMarked
package org.nonos.mesh.gateway.service.web.run;

import org.jspecify.annotations.NullMarked;
