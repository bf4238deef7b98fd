/** The layer's data folder: record store, content files, disk space and recovery. */
@NullMarked
package org.nonos.mesh.state.service.storage;

import org.jspecify.annotations.NullMarked;
