/** Services that this node exposes. */
@NullMarked
package org.nonos.mesh.gateway.service.web.service;

import org.jspecify.annotations.NullMarked;
