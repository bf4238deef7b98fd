package org.nonos.mesh.routing.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Entries by slice, with digests that tell whether two nodes hold the same: the exclusive or of the first eight bytes of the
 * entries' hashes.
 */
final class RollSlices {

    private final List<List<RollEntry>> entries =
            Stream.<List<RollEntry>>generate(ArrayList::new).limit(Roll.SLICES).toList();
    private final long[] digests = new long[Roll.SLICES];
    private long digest;

    void add(int slice, RollEntry entry) {
        entries.get(slice).add(entry);
        toggle(slice, entry);
    }

    void remove(int slice, RollEntry entry) {
        entries.get(slice).remove(entry);
        toggle(slice, entry);
    }

    private void toggle(int slice, RollEntry entry) {
        long hash = Hashes.domain("roll-entry", entry.encode()).start();
        digests[slice] ^= hash;
        digest ^= hash;
    }

    Stream<RollEntry> of(int slice) {
        return entries.get(slice).stream();
    }

    long digest(int slice) {
        return digests[slice];
    }

    /** Of all slices. */
    long digest() {
        return digest;
    }
}
