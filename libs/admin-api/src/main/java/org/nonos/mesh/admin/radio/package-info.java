/** Radio ports, broadcasts and files of frames. */
@NullMarked
package org.nonos.mesh.admin.radio;

import org.jspecify.annotations.NullMarked;
