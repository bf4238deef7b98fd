package org.nonos.mesh.apps.releases.follow;

import java.util.Optional;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneLink;

/** Reads labels as a followed folder reads its zone: over circuits with vanguards, and through the resolver that refuses old heads. */
public record ZoneLabels(NodeRoles roles, ReportService reports) implements LabelSource {

    public ZoneLabels(ReportService reports) {
        this(reports.roles(), reports);
    }

    /** Returns the zone that a follow's link or name stands for, without asking another node. */
    public Optional<Bytes32> zoneOf(FollowSpec spec) {
        try {
            return Optional.of(linkOf(spec).address().id().hash());
        } catch (ZoneFailure _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isNamed(Petname zone) {
        return roles.names().find(zone).isPresent() || roles.owned().named(zone).isPresent();
    }

    private ZoneLink linkOf(FollowSpec spec) {
        return spec.link()
                .orElseGet(() -> roles.resolver().linkOf(spec.name().zone().text()));
    }

    @Override
    public Optional<ZoneAddress> address(FollowSpec spec) {
        return Optional.of(linkOf(spec).address());
    }

    @Override
    public Optional<ZoneSignals> signals(FollowSpec spec) {
        try {
            ZoneAddress address = linkOf(spec).address();
            return roles.resolver().stored(address.id().hash()).map(head -> ZoneSignals.of(address, head));
        } catch (ZoneFailure _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> refuserOf(FollowSpec spec, String sender, Bytes32 capsule) {
        return ReportBoard.refuserOf(
                reports, () -> new ReportedLabel(linkOf(spec), spec.name().label()), spec, sender, capsule);
    }

    @Override
    public boolean hasNoLabels(FollowSpec spec) {
        ZoneAddress address = linkOf(spec).address();
        return roles.resolver()
                .stored(address.id().hash())
                .flatMap(head -> head.open(address).asOptional())
                .filter(it -> it.labels().isEmpty())
                .isPresent();
    }

    @Override
    public boolean isLineSlow() {
        return roles.resolver().isLineSlow();
    }

    @Override
    public Lookup lookUp(FollowSpec spec, boolean recheck) {
        ZoneLink link = linkOf(spec);
        Bytes32 zone = link.address().id().hash();
        FoundZone found = roles.lookup().followed().findLabel(link, spec.terms().listed(), recheck);
        boolean own = roles.owned()
                .find(zone)
                .filter(it -> it.head().equals(found.head()))
                .isPresent();
        return new Lookup(
                sightingOf(found, spec.name().label(), own || isBrought(roles, found, spec)),
                () -> heeding(roles, found, roles.reads().awaitNews(found, found.isolation())),
                roles.resolver().heldBack(found));
    }

    /** Returns whether a file confirms this head. That confirmation must outlast the follow's delay. */
    static boolean isBrought(NodeRoles roles, FoundZone found, FollowSpec spec) {
        return roles.resolver()
                .carried()
                .wasReceivedWithin(
                        found.head(),
                        CarriedHeads.CONFIRMED_MILLIS + spec.delay().maxMillis());
    }

    /** Passes the result of a wait on, and has the next lookup begin at the node that has announced a newer head. */
    static Optional<Boolean> heeding(NodeRoles roles, FoundZone found, Optional<Boolean> newer) {
        roles.reads()
                .waitsAt(found)
                .filter(_ -> newer.orElse(false))
                .ifPresent(it -> roles.lookup().followed().expectNewsAt(it, found.isolation()));
        return newer;
    }

    /** @param own whether this node has signed the head or got it in a file, so that it then needs no confirmation */
    static Sighting sightingOf(FoundZone found, Label label, boolean own) {
        return new Sighting(
                found.head().zone().hash(),
                found.head().version(),
                found.head().signedAtMillis(),
                found.head().expiresAtMillis(),
                found.content().labels().get(label) instanceof LabelTarget.Capsule(Bytes32 id, var _)
                        ? Optional.of(id)
                        : Optional.empty(),
                found.confirmed() || own,
                Companion.in(found.content(), label));
    }
}
