/** Builders for the protocol's records, with which tests and tools name only the components that matter to them. */
@NullMarked
package org.nonos.mesh.simulation.sample;

import org.jspecify.annotations.NullMarked;
