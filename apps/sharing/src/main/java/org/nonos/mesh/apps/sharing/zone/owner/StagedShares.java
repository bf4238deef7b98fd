package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The shares that have not passed their commit point. A commit writes several rows, and the staged row is its write-ahead log: the
 * row is deleted last, and a commit that was interrupted is repeated. {@link OwnerStore} holds its lock for every change.
 */
final class StagedShares {
    /** Each one holds about 40 kB of memory. Beyond this limit a share is committed at once, and cannot be cancelled. */
    private static final int MAX_STAGED = 64;

    private final RowTable<StagedShare> table;
    private final Consumer<StagedShare> apply;
    private final Map<Bytes32, StagedShare> byZone = new ConcurrentHashMap<>();
    private final Set<Bytes32> cancellable = new HashSet<>();

    /** @param apply writes a share's changes, and has the same result when it is repeated */
    StagedShares(RowTable.Source tables, Consumer<StagedShare> apply) {
        this.table = tables.open("staged", StagedShare.FORMAT);
        this.apply = apply;
        table.values().forEach(share -> byZone.put(share.zone(), share));
    }

    Optional<StagedShare> of(Bytes32 zone) {
        return Optional.ofNullable(byZone.get(zone));
    }

    Optional<StagedShare> named(String name) {
        return byZone.values().stream()
                .filter(it -> !name.isEmpty() && it.next().name().equals(name))
                .findFirst();
    }

    Set<Bytes32> zones() {
        return Set.copyOf(byZone.keySet());
    }

    void stage(StagedShare share) {
        table.put(share.zone(), share);
        byZone.put(share.zone(), share);
        if (byZone.size() > MAX_STAGED) {
            tryCommit(share.zone());
        } else {
            cancellable.add(share.zone());
        }
    }

    /** This is the commit point of a share. Nothing happens if the zone has no staged share. */
    void commit(Bytes32 zone) {
        of(zone).ifPresent(share -> {
            cancellable.remove(zone);
            apply.accept(share);
            table.remove(zone);
            byZone.remove(zone);
        });
    }

    /** If the disk fails, the share stays staged, and the zone's next visit repeats the commit and reports the failure. */
    void tryCommit(Bytes32 zone) {
        try {
            commit(zone);
        } catch (ZoneFailure diskFailed) {
            // The share is acknowledged already, and a node must start even on a full disk.
        }
    }

    /** Returns false, and changes nothing, if the commit of the zone's share has begun. */
    boolean discard(Bytes32 zone) {
        if (!cancellable.contains(zone)) {
            return false;
        }
        table.remove(zone);
        cancellable.remove(zone);
        byZone.remove(zone);
        return true;
    }
}
