/** These endpoints set and remove labels. OpenAPI takes their tag from the last part of this package's name. */
@NullMarked
package org.nonos.mesh.apps.releases.service.web.owner;

import org.jspecify.annotations.NullMarked;
