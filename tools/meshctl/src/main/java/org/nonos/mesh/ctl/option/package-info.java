/** Options that several commands share, and the converters of typed values. */
@NullMarked
package org.nonos.mesh.ctl.option;

import org.jspecify.annotations.NullMarked;
