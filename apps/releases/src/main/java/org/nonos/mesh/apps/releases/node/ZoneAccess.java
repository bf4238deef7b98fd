package org.nonos.mesh.apps.releases.node;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.ReleaseCopies;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/** Tells the capsule store what the zones that this node reads or owns mean for their releases. Its calls block. */
final class ZoneAccess {

    private static final int MAX_ENDED = 8_192;

    private final NodeRoles roles;
    private final HistoryTable table;
    private final ReleaseStore store;

    /** The releases of these withdrawn zones have been dealt with in this run of the node. */
    private final Set<Bytes32> ended = Collections.newSetFromMap(new BoundedMap<>(MAX_ENDED));

    ZoneAccess(NodeRoles roles, HistoryTable table, ReleaseStore store) {
        this.roles = roles;
        this.table = table;
        this.store = store;
    }

    /** Takes the head that a lookup has found, before its reader acts on any label. */
    void read(ZoneAddress address, ZoneHead head) {
        if (head.isWithdrawn()) {
            revokeIfPossible(address);
            return;
        }
        Map<Bytes32, NodeId> sources = new HashMap<>();
        for (LabelTarget target : head.open(address)
                .asOptional()
                .map(ZoneContent::labels)
                .orElse(Map.of())
                .values()) {
            if (target instanceof LabelTarget.Capsule(Bytes32 id, Optional<NodeId> source)) {
                source.ifPresent(node -> sources.put(id, node));
            }
        }
        if (!sources.isEmpty()) {
            store.hint(address.accessKey(), sources);
        }
    }

    private void revokeIfPossible(ZoneAddress address) {
        try {
            store.revoke(address.accessKey());
        } catch (ZoneFailure _) {
            // The reader must learn that the zone is withdrawn, and a follow's next lookup tries again.
        }
    }

    /** Ends the serving of the releases of this node's withdrawn zones. */
    synchronized void endWithdrawn() {
        Map<Petname, List<LabelHistory>> byZone = table.names().stream()
                .map(table::of)
                .collect(Collectors.groupingBy(it -> it.name().zone()));
        byZone.forEach((name, histories) -> withdrawn(name)
                .filter(zone -> !ended.contains(zone.hash()))
                .ifPresent(zone -> {
                    store.revoke(zone.address().accessKey());
                    Set<Bytes32> elsewhere = byZone.entrySet().stream()
                            .filter(other -> withdrawn(other.getKey()).isEmpty())
                            .flatMap(other -> other.getValue().stream())
                            .flatMap(ZoneAccess::capsulesOf)
                            .collect(Collectors.toSet());
                    // A private release needs no withdrawal, which would tell everybody that it existed.
                    madeFor(histories)
                            .filter(id -> !elsewhere.contains(id))
                            .filter(id -> store.find(id)
                                    .filter(it -> !it.isPrivate() && !it.withdrawn())
                                    .isPresent())
                            .forEach(store::withdraw);
                    ended.add(zone.hash());
                }));
    }

    private Optional<OwnedZone> withdrawn(Petname name) {
        return roles.owned().withLabelledName(name).filter(it -> it.head().isWithdrawn());
    }

    /** A capsule that was published by itself, and to which a label was only set, does not end with the zone. */
    private static Stream<Bytes32> madeFor(List<LabelHistory> histories) {
        Map<Revision.Cause, Set<Bytes32>> byCause = histories.stream()
                .flatMap(it -> it.revisions().stream())
                .collect(Collectors.groupingBy(
                        Revision::cause, Collectors.mapping(Revision::capsule, Collectors.toSet())));
        return histories.stream()
                .flatMap(ZoneAccess::capsulesOf)
                .distinct()
                .filter(id -> byCause.getOrDefault(Revision.Cause.PUBLISH, Set.of())
                                .contains(id)
                        || !byCause.getOrDefault(Revision.Cause.SET, Set.of()).contains(id));
    }

    private static Stream<Bytes32> capsulesOf(LabelHistory history) {
        return Stream.of(
                        history.revisions().stream().map(Revision::capsule),
                        history.copies().released().stream(),
                        history.copies().uploads().stream().map(ReleaseCopies.Upload::capsule))
                .flatMap(Function.identity());
    }
}
