/** Converts the gateway's folder of an earlier release. The core and each feature contribute their own steps as beans. */
@NullMarked
package org.nonos.mesh.gateway.service.migration;

import org.jspecify.annotations.NullMarked;
