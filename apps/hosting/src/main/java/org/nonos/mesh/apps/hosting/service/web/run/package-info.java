/** Endpoints that run capsules. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.web.run;

import org.jspecify.annotations.NullMarked;
