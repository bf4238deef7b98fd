/**
 * Makes and applies binary patches in bounded memory. docs/spec/patch-format.md specifies their format.
 *
 * <p>{@code PatchEncoder} builds a {@code BaseIndex} and then reads the target one window at a time. {@code CopyFinder}
 * finds what a window shares with the base, {@code WindowSections} records that, and {@code SectionWriter} compresses
 * it. {@code PatchDecoder} reads it back through {@code SectionReader} and rebuilds the window.
 */
@NullMarked
package org.nonos.mesh.state.patch;

import org.jspecify.annotations.NullMarked;
