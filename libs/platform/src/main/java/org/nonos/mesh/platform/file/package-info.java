/** Private files, durable writes and locks. Each call asks the file system of its path, so tests can give another. */
@NullMarked
package org.nonos.mesh.platform.file;

import org.jspecify.annotations.NullMarked;
