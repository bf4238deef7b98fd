/**
 * Writes the versions of a declared follow to a folder that another program reads, usually on a volume that two containers share.
 *
 * <p>{@link VolumeFolders} has a {@link VolumeFolder} for each path in the settings. That class writes the {@link CapsuleContent} of a version
 * into a new folder, records the files in a {@link FileStamps}, and later switches a link to that folder.
 */
@NullMarked
package org.nonos.mesh.gateway.service.volume;

import org.jspecify.annotations.NullMarked;
