/**
 * The format of the file that carries a release where no network is. A {@link org.nonos.mesh.rollout.file.FileHeader} holds the file's
 * key for each of its readers, and the encrypted segments after it hold the {@link org.nonos.mesh.rollout.file.FileRecords} and then the
 * content. The rules are in docs/spec/release-files.md.
 */
@NullMarked
package org.nonos.mesh.rollout.file;

import org.jspecify.annotations.NullMarked;
