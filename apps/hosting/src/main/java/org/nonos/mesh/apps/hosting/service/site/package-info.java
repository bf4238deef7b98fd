/** The HTTP server for static sites. It knows neither zones nor capsules, which bring a {@code Site} each. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.site;

import org.jspecify.annotations.NullMarked;
