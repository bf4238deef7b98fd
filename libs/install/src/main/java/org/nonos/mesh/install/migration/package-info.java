/** Converts the state that an earlier release has left beside a followed folder. */
@NullMarked
package org.nonos.mesh.install.migration;

import org.jspecify.annotations.NullMarked;
