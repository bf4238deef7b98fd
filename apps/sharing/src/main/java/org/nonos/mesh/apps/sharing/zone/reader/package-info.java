/**
 * The reader resolves names and fetches files. It serves and announces nothing.
 *
 * <p>{@code ZoneResolver} turns a link or a petname into the highest head that directories and mirrors show, and remembers that head,
 * so that a reader never goes back. A version counts as confirmed only if another node has shown it; {@code NameLookup} applies that
 * rule to every zone on the way to a label. {@code FollowedZones} makes the cheaper lookups of a follower. {@code ReadTable} holds the
 * open reads, each of which fetches and decrypts the chunks of its {@code Selection}.
 */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.reader;

import org.jspecify.annotations.NullMarked;
