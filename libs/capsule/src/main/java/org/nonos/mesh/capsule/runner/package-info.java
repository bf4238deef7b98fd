/** The child process that opens and runs one capsule. Nothing here runs in a node. */
@NullMarked
package org.nonos.mesh.capsule.runner;

import org.jspecify.annotations.NullMarked;
