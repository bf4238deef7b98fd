/** Ceremonies: list, start, join, look at, take the key. */
@NullMarked
package org.nonos.mesh.gateway.service.web.ceremony;

import org.jspecify.annotations.NullMarked;
