/** What the fountain costs. */
@NullMarked
package org.nonos.mesh.benchmarks.air;

import org.jspecify.annotations.NullMarked;
