/** Which of the events that operators tell the mesh a node keeps. */
@NullMarked
package org.nonos.mesh.gateway.event;

import org.jspecify.annotations.NullMarked;
