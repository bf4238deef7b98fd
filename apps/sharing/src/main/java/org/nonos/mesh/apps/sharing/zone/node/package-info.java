/**
 * The roles of one node are put together here.
 *
 * <p>{@code NodeRoles} wires the directory, the mirror, the owner and the reader, and holds the few rules that span them. Endpoints do
 * not see it: they call {@code OwnerService}, {@code ReaderService} or {@code MirrorService}, which take names as users type them.
 */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.node;

import org.jspecify.annotations.NullMarked;
