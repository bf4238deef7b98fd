/** The devices, sockets and files of the radio station, and its way to the other layers. */
@NullMarked
package org.nonos.mesh.gateway.service.radio;

import org.jspecify.annotations.NullMarked;
