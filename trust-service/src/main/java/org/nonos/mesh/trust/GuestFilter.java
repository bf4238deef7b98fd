package org.nonos.mesh.trust;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;

/** Keeps guests out of the tables. A node that is on record already cannot become one. */
final class GuestFilter {
    /** Reports come up to half an hour after a link has ended. */
    private static final int MAX_GUESTS = 4_096;

    private final Self self;
    private final OwnObservations observations;
    private final Set<NodeId> guests = Collections.newSetFromMap(new NewestMap<>(MAX_GUESTS));

    GuestFilter(Self self, OwnObservations observations) {
        this.self = self;
        this.observations = observations;
    }

    /** One that offers to relay or to store is answerable for that, whatever else it says. */
    void told(NodeId node, long capabilities) {
        if (Capability.GUEST.in(capabilities)
                && !Capability.RELAY.in(capabilities)
                && !Capability.STORE.in(capabilities)) {
            guests.add(node);
        } else {
            guests.remove(node);
        }
    }

    long countMembers(Set<NodeId> nodes) {
        return guests.isEmpty()
                ? nodes.size()
                : nodes.stream().filter(node -> !guests.contains(node)).count();
    }

    /** Forgery counts against a guest too. */
    List<Observation> filter(List<Observation> seen) {
        return seen.stream()
                .filter(one -> !guests.contains(one.subject())
                        || !observations.of(one.subject()).isEmpty()
                        || (one.negative() > 0 && one.evidenceClass() == EvidenceClass.PROOF))
                .toList();
    }

    boolean isGuest(NodeId node) {
        return guests.contains(node);
    }

    boolean isSelfGuest() {
        return guests.contains(self.id());
    }
}
