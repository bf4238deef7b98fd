/** Capsules and their fetches. */
@NullMarked
package org.nonos.mesh.gateway.service.web.capsule;

import org.jspecify.annotations.NullMarked;
