/**
 * Exchanges state roots with linked peers, and fetches the records in which they differ.
 *
 * <p>{@link RootExchange} decides when to begin a {@link Reconciliation}. In each, a {@link TreeSearch} finds keys, {@link WantedRecords}
 * turns them into requests, {@link ReplyQueue} has the replies verified beside the core, and {@link MissingRecords} stores them.
 */
@NullMarked
package org.nonos.mesh.state.reconcile;

import org.jspecify.annotations.NullMarked;
