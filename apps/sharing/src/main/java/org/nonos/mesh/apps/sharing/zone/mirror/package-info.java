/**
 * A mirror stores others' packs by consent, audits the other mirrors, and replaces those that are lost.
 *
 * <p>{@code MirrorResponder} answers requests. For a KEEP, {@code MirrorStore} promises the room under a grant that
 * {@code GrantTable} allows and {@code QuotaLedger} finds room in. The version is then pending: nobody is told of it, and its owner
 * may abandon it. It becomes the zone's head when its last pack is on the disk. {@code MirrorUpkeep} looks each zone up and fetches
 * later versions. While the mirror lacks a version that it knows to be published, {@code NewerHeads} has that head, and
 * {@code WebMirror} gives browsers nothing of the zone.
 */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.mirror;

import org.jspecify.annotations.NullMarked;
