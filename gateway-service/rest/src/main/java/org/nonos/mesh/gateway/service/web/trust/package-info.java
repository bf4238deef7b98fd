/** How far this node trusts others. */
@NullMarked
package org.nonos.mesh.gateway.service.web.trust;

import org.jspecify.annotations.NullMarked;
