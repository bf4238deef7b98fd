package org.nonos.mesh.apps.sharing.zone.store;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The hashes of zones that this node neither stores, lists nor reads. */
public final class DenyList {
    public static final int MAX_ENTRIES = 100_000;

    private static final RowFormat<Set<Bytes32>> FORMAT = new RowFormat<>(
            (all, out) -> all.forEach(out::bytes32),
            in -> Stream.generate(in::bytes32)
                    .limit(in.remaining() / Bytes32.LENGTH)
                    .collect(Collectors.toSet()));

    private final RowTable<Set<Bytes32>> table;
    private volatile Set<Bytes32> denied;

    public DenyList(RowTable.Source tables) {
        this.table = tables.openConcealed("denied", FORMAT);
        this.denied = table.get(Bytes32.ZERO).orElse(Set.of());
    }

    public boolean contains(Bytes32 zone) {
        return denied.contains(zone);
    }

    public void requireAllowed(Bytes32 zone) {
        if (contains(zone)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.DENIED, "The zone is on this node's deny list; mesh deny --undo takes it off.");
        }
    }

    public Set<Bytes32> all() {
        return Collections.unmodifiableSet(denied);
    }

    public synchronized void set(Collection<Bytes32> zones, boolean deny) {
        Set<Bytes32> next = new HashSet<>(denied);
        zones.forEach(deny ? next::add : next::remove);
        if (next.size() > MAX_ENTRIES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "The deny list holds at most " + MAX_ENTRIES + " zones; remove some with mesh deny --undo.");
        }
        table.put(Bytes32.ZERO, next);
        denied = next;
    }
}
