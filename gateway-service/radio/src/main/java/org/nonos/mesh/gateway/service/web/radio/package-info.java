/** Radio, satellite and files in the admin API. */
@NullMarked
package org.nonos.mesh.gateway.service.web.radio;

import org.jspecify.annotations.NullMarked;
