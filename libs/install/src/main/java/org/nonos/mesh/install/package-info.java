/**
 * Writes versions into folders, for {@code mesh follow}, for {@code mesh get}, and for the folders that a node's settings declare.
 *
 * <p>A {@code VersionSource} puts a version's files into a private {@code Staging} folder. {@code FollowedFolder} holds the lock and the
 * {@code FileListing} of what is installed. {@code AtomicFolder} gives each release a folder of its own and switches a link, whereas
 * {@code ReleaseFolder} and shared folders are updated in place with a journal. Whatever an update replaces goes to
 * {@code ReplacedFiles}. This package talks to no node, runs no hook, and does not choose the version.
 */
@NullMarked
package org.nonos.mesh.install;

import org.jspecify.annotations.NullMarked;
