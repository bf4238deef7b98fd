/**
 * The owner's node remembers what each label has named. {@code ReleaseGuards} refuses mistakes before a label moves,
 * {@code HistoryTable} records the move, and {@code ReleasePruner} deletes the copies that the label no longer keeps.
 * The rules are in docs/spec/releases.md.
 */
@NullMarked
package org.nonos.mesh.apps.releases.label;

import org.jspecify.annotations.NullMarked;
