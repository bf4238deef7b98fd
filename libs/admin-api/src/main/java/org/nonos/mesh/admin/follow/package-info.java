/** Following a zone's label, so that a node serves or holds whichever capsule the label names. */
@NullMarked
package org.nonos.mesh.admin.follow;

import org.jspecify.annotations.NullMarked;
