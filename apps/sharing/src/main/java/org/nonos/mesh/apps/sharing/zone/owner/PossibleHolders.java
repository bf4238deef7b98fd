package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * The mirrors that may hold a version of a zone, including those that no head names any more. A withdrawal or a fresh share is
 * complete only when each of them has confirmed it, or when the version that the mirror may hold has expired.
 */
record PossibleHolders(Map<NodeId, Entry> byMirror) {
    static final PossibleHolders NONE = new PossibleHolders(Map.of());

    /** A head names at most eight mirrors. Beyond this limit, the entries that expire first are evicted. */
    private static final int MAX_MIRRORS = 256;

    /**
     * @param untilMillis the time at which the newest version that the mirror may hold expires
     * @param awaited whether the mirror may still serve files that the owner has withdrawn or purged
     */
    record Entry(long untilMillis, boolean awaited) {
        private Entry merge(Entry other) {
            return new Entry(Math.max(untilMillis, other.untilMillis), awaited || other.awaited);
        }
    }

    PossibleHolders plus(Collection<NodeId> mirrors, long untilMillis) {
        Map<NodeId, Entry> all = new HashMap<>(byMirror);
        mirrors.forEach(mirror -> all.merge(mirror, new Entry(untilMillis, false), Entry::merge));
        while (all.size() > MAX_MIRRORS) {
            all.remove(Collections.min(
                            all.entrySet(),
                            Comparator.comparingLong(it -> it.getValue().untilMillis()))
                    .getKey());
        }
        return new PossibleHolders(all);
    }

    PossibleHolders awaitingAll() {
        Map<NodeId, Entry> all = new HashMap<>(byMirror);
        all.replaceAll((_, entry) -> new Entry(entry.untilMillis(), true));
        return new PossibleHolders(all);
    }

    PossibleHolders confirmedBy(Collection<NodeId> mirrors) {
        Map<NodeId, Entry> all = new HashMap<>(byMirror);
        mirrors.forEach(mirror -> all.computeIfPresent(mirror, (_, entry) -> new Entry(entry.untilMillis(), false)));
        return new PossibleHolders(all);
    }

    PossibleHolders withoutExpired(long nowMillis) {
        Map<NodeId, Entry> rest = new HashMap<>(byMirror);
        rest.values().removeIf(it -> it.untilMillis() <= nowMillis);
        return new PossibleHolders(rest);
    }

    /** Returns the mirrors that have yet to confirm, in a stable order. */
    List<NodeId> awaited() {
        return byMirror.entrySet().stream()
                .filter(it -> it.getValue().awaited())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    void write(ByteWriter out) {
        Fields.writeList(
                out,
                byMirror.entrySet(),
                it -> out.bytes32(it.getKey().key())
                        .u63(it.getValue().untilMillis())
                        .u8(it.getValue().awaited() ? 1 : 0));
    }

    static PossibleHolders read(ByteReader in) {
        return new PossibleHolders(
                Fields.readList(
                                in,
                                MAX_MIRRORS,
                                () -> Map.entry(new NodeId(in.bytes32()), new Entry(in.u63(), in.flag())))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
}
