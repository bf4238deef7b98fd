/** What is run and what comes of it: the values that pass between a node and its sandbox, and the run record. */
@NullMarked
package org.nonos.mesh.capsule;

import org.jspecify.annotations.NullMarked;
