package org.nonos.mesh.apps.releases.node;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneOwner;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;

/** Keeps the labels of owned zones and their histories in step. The zone is the authority, and a history catches up with it. */
final class OwnLabels {
    private static final int LOCKS = 64;

    /**
     * @param zone is empty if the zone does not exist yet
     * @param ticket says when the work on the label was requested
     */
    record Locked(LabelHistory history, Optional<OwnedZone> zone, long ticket) {}

    private final NodeId self;
    private final NodeRoles roles;
    private final HistoryTable table;
    private final ReleaseStore store;
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    OwnLabels(NodeId self, NodeRoles roles, HistoryTable table, ReleaseStore store) {
        this.self = self;
        this.roles = roles;
        this.table = table;
        this.store = store;
    }

    /** Returns the name under which a label's history is kept, however its zone was typed. */
    LabelName name(String zone, Label label) {
        return new LabelName(
                label, roles.typed().owned(zone).map(OwnerStore::labelledName).orElseGet(() -> roles.ownName(zone)));
    }

    LabelName name(LabelName typed) {
        String zone = typed.zone().text();
        if (roles.names().find(typed.zone()).isPresent()
                && roles.owned().latest(roles.typed().zone(zone)).isEmpty()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_OWN_ZONE,
                    zone
                            + " is your name for a zone that this node does not own. Use its owner's node, or choose another name.");
        }
        return name(zone, typed.label());
    }

    /** Returns the labels that name a capsule or have a history. */
    Set<LabelName> all() {
        Set<LabelName> all = new HashSet<>(table.names());
        all.addAll(roles.owned().capsuleLabels());
        return all;
    }

    /** Changes of one zone's labels wait for each other, so that the order of their tickets decides and not their timing. */
    <T> T locked(LabelName name, Function<Locked, T> work) {
        // The ticket is taken first, because waiting threads get the lock in any order.
        long ticket = table.nextTicket();
        synchronized (locks.get(Math.floorMod(name.zone().hashCode(), LOCKS))) {
            Optional<OwnedZone> zone = roles.owned().withLabelledName(name.zone());
            return work.apply(new Locked(caughtUp(table.of(name), zone, ticket), zone, ticket));
        }
    }

    /** Signs and stores the zone's next version, and returns the zone's hash. */
    Bytes32 write(Locked label, Optional<LabelTarget> value) {
        return write(label, Map.of(label.history().name().label(), value));
    }

    Bytes32 write(Locked label, Map<Label, Optional<LabelTarget>> changes) {
        LabelName name = label.history().name();
        ZoneOwner.Target target = label.zone()
                .map(it -> ZoneOwner.target(it))
                .orElseGet(() -> roles.owner().target(Optional.of(name.zone())));
        List<LabelTarget> values =
                changes.values().stream().flatMap(Optional::stream).toList();
        // Followers may see the version at once, so the key comes first. A new zone has no followers, and no key before
        // its first version.
        label.zone().ifPresent(zone -> grant(zone, values));
        Bytes32 zone = roles.owner().setLabels(target, changes);
        if (label.zone().isEmpty()) {
            roles.owned().find(zone).ifPresent(created -> grant(created, values));
        }
        return zone;
    }

    /** Returns the value with which a label names this capsule. */
    LabelTarget naming(Bytes32 capsule) {
        return new LabelTarget.Capsule(capsule, Optional.of(self).filter(_ -> isPrivate(capsule)));
    }

    boolean isPrivate(Bytes32 capsule) {
        return findIfPossible(capsule).filter(ReleaseStore.Capsule::isPrivate).isPresent();
    }

    /** Grants the key of a label's release again, which a crash or the loss of the capsule store's records may have removed. */
    void regrant(Locked label) {
        label.zone()
                .filter(zone -> !zone.head().isWithdrawn())
                .ifPresent(zone -> grant(
                        zone,
                        Optional.ofNullable(zone.written()
                                        .content()
                                        .labels()
                                        .get(label.history().name().label()))
                                .stream()
                                .toList()));
    }

    private void grant(OwnedZone zone, List<LabelTarget> values) {
        for (LabelTarget value : values) {
            if (value instanceof LabelTarget.Capsule(Bytes32 id, Optional<NodeId> source) && source.isPresent()) {
                store.grant(id, zone.address().accessKey());
            }
        }
    }

    /** Only what this node has written or adopted counts, so an undo never goes back to the release of a thief. */
    private LabelHistory caughtUp(LabelHistory history, Optional<OwnedZone> zone, long ticket) {
        LabelTarget target = zone.map(
                        it -> it.written().content().labels().get(history.name().label()))
                .orElse(null);
        if (!(target instanceof LabelTarget.Capsule(Bytes32 id, var _))) {
            return table.end(history, ticket);
        }
        if (history.names(id)) {
            return history;
        }
        Optional<ReleaseStore.Capsule> capsule = findIfPossible(id);
        long atMillis = capsule.filter(_ -> history.revisions().isEmpty())
                .map(ReleaseStore.Capsule::storedAtMillis)
                .orElseGet(() -> zone.orElseThrow().head().signedAtMillis());
        Revision.Contents contents = capsule.map(it -> Revision.Contents.of(it, ReleaseStore.UNCOUNTED))
                .orElseGet(() -> Revision.Contents.unknown(id));
        Revision found = new Revision(history.nextNumber(), atMillis, contents, Revision.Cause.FOUND, "");
        return table.put(history.moved(found, ticket));
    }

    /** Details that are only shown must not fail a change while the capsule store is down. */
    Optional<ReleaseStore.Capsule> findIfPossible(Bytes32 id) {
        try {
            return store.find(id);
        } catch (ZoneFailure e) {
            return Optional.empty();
        }
    }
}
