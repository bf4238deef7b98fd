/** This package writes the last lines of {@code mvn verify}. */
@NullMarked
package org.nonos.mesh.tests.summary;

import org.jspecify.annotations.NullMarked;
