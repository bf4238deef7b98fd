/** The state layer's core, which hands each input to one of the packages below. */
@NullMarked
package org.nonos.mesh.state;

import org.jspecify.annotations.NullMarked;
