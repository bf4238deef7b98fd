/**
 * Says which files a stranger's ZIP archive contains. Sites, runs, {@code get} and {@code follow} all use this one reader, so a path
 * means the same file to each of them.
 *
 * <p>The caller gives the archive as {@link ArchiveBytes}, which may be in memory, on a disk or on another node. {@link ZipIndex} reads
 * the central directory, checks it against {@link ZipLimits}, and finds each {@link ZipMember} by its path. {@link ZipNames} turns the
 * names that different tools write into those paths. The runner also calls {@link LocalHeaders}, which refuses an archive that shows other
 * files when it is read from its beginning. Nothing here writes to a disk.
 */
@NullMarked
package org.nonos.mesh.capsule.zip;

import org.jspecify.annotations.NullMarked;
