/** Starting the node at login. */
@NullMarked
package org.nonos.mesh.platform.login;

import org.jspecify.annotations.NullMarked;
