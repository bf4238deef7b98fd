/** What a node tells the backup command about its files. */
@NullMarked
package org.nonos.mesh.protocol.backup;

import org.jspecify.annotations.NullMarked;
