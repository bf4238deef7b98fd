/** Publishing, fetching and storing capsules. */
@NullMarked
package org.nonos.mesh.admin.capsule;

import org.jspecify.annotations.NullMarked;
