/** The user's desktop. */
@NullMarked
package org.nonos.mesh.platform.desktop;

import org.jspecify.annotations.NullMarked;
