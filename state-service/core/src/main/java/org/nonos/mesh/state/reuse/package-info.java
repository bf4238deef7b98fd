/**
 * Finds the chunks of a capsule in its previous version, as zsync does. A holder computes an {@code IndexPage} with the
 * hash and the {@code RollingChecksum} of each chunk, and the fetcher's {@code ChunkFinder} slides a window over the
 * version that it has. The package {@code fetch} decides when that happens, and the shell reads and writes the files.
 */
@NullMarked
package org.nonos.mesh.state.reuse;

import org.jspecify.annotations.NullMarked;
