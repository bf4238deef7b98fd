package org.nonos.mesh.apps.sharing.zone.node;

import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;

/**
 * A node's disk. What it owns, mirrors and reads lies apart, so that no answer to a peer depends on the first or the last.
 *
 * @param keys what cannot be fetched again: keys, names, tickets, consent, the highest heads
 * @param records what is stored for others
 * @param installation is a 32-bit number that differs between a data folder and its copies, or 0 if it is unknown
 */
public record ZoneStorage(
        RowTable.Source keys,
        RowTable.Source records,
        PackStore ownPacks,
        PackStore mirroredPacks,
        ChunkCache cache,
        long installation) {

    /** Describes storage that nobody can copy. */
    public ZoneStorage(
            RowTable.Source keys,
            RowTable.Source records,
            PackStore ownPacks,
            PackStore mirroredPacks,
            ChunkCache cache) {
        this(keys, records, ownPacks, mirroredPacks, cache, 0);
    }
}
