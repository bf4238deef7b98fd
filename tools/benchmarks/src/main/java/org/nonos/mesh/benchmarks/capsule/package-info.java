/** Capsules that run, beside native code and GraalWasm. */
@NullMarked
package org.nonos.mesh.benchmarks.capsule;

import org.jspecify.annotations.NullMarked;
