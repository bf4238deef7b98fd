/**
 * Carries releases in files. {@link org.nonos.mesh.apps.releases.file.FileExport} writes one. {@link
 * org.nonos.mesh.apps.releases.file.FileImport} checks one, stores its capsules and its head, and wakes this node's follows. {@link
 * org.nonos.mesh.apps.releases.file.CarrierAnnouncer} then tells the other nodes of the site. The rules are in docs/spec/release-files.md.
 */
@NullMarked
package org.nonos.mesh.apps.releases.file;

import org.jspecify.annotations.NullMarked;
