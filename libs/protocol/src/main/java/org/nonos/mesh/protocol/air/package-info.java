/** What travels where no network is: by radio, by satellite, in files and on paper. Layouts: {@code docs/spec/air.md}. */
@NullMarked
package org.nonos.mesh.protocol.air;

import org.jspecify.annotations.NullMarked;
