/** Status, diagnostics and settings of the node itself. */
@NullMarked
package org.nonos.mesh.admin.node;

import org.jspecify.annotations.NullMarked;
