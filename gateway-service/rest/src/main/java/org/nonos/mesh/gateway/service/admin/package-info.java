/** Settings and wiring of the admin API. */
@NullMarked
package org.nonos.mesh.gateway.service.admin;

import org.jspecify.annotations.NullMarked;
