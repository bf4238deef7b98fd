/** The state layer's Spring shell: its beans and main class. Neither it nor the packages below make protocol decisions. */
@NullMarked
package org.nonos.mesh.state.service;

import org.jspecify.annotations.NullMarked;
