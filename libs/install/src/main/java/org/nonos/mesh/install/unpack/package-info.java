/**
 * Writes the files of a stranger's ZIP archive to a disk. The {@code mesh} command and a node's shared folders both use {@link Unpacking},
 * so a release becomes the same files and links in either place. This package is no stable API.
 */
@NullMarked
package org.nonos.mesh.install.unpack;

import org.jspecify.annotations.NullMarked;
