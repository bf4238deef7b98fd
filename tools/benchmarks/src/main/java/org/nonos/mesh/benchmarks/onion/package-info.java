/** Measures what open circuits, their rotation and their fares cost. */
@NullMarked
package org.nonos.mesh.benchmarks.onion;

import org.jspecify.annotations.NullMarked;
