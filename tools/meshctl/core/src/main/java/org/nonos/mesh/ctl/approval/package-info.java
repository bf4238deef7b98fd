/** Reads, writes and describes the files of {@code mesh approval}, and compares a local copy of a release with a request. */
@NullMarked
package org.nonos.mesh.ctl.approval;

import org.jspecify.annotations.NullMarked;
