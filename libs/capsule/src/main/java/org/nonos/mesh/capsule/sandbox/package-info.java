/** Starts runners and speaks with them. */
@NullMarked
package org.nonos.mesh.capsule.sandbox;

import org.jspecify.annotations.NullMarked;
