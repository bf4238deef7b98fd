/**
 * These classes talk to other nodes about zones, for all roles.
 *
 * <p>{@code ZoneServer} reads requests from a stream, and {@code ZoneNetwork} opens streams under an {@code Isolation}.
 * {@code HeadClient} looks heads up and delivers them. {@code MirrorClient} uploads a version and audits its holders; the caller's gate
 * is asked before each chunk, and can stop the upload. {@code ChunkFetcher} downloads chunks as {@code FetchCore} decides.
 */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.remote;

import org.jspecify.annotations.NullMarked;
