/** Endpoints that say why something does not work, and what to do. */
@NullMarked
package org.nonos.mesh.gateway.service.web.doctor;

import org.jspecify.annotations.NullMarked;
