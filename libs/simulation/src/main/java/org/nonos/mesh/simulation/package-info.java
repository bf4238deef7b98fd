/**
 * The simulator's engine: virtual time, hosts with clocks and disks, wires between them, and a loop for any core. It knows
 * no layer, so whole nodes and the tests of one layer run on the same model of the world. One thread.
 */
@NullMarked
package org.nonos.mesh.simulation;

import org.jspecify.annotations.NullMarked;
