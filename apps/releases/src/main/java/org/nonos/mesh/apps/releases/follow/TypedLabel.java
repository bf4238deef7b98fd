package org.nonos.mesh.apps.releases.follow;

import java.util.Optional;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.NameLookup;
import org.nonos.mesh.apps.sharing.zone.reader.ZoneResolver;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneAddress;

/** Reads the label of a folder. Its name may lead through several zones, and its lookups take the route that the command has chosen. */
public final class TypedLabel implements LabelSource {
    private final NodeRoles roles;
    private final ReportService reports;
    private final WriterRequest.Subject subject;
    private volatile Optional<ZoneSignals> signals = Optional.empty();

    public TypedLabel(ReportService reports, WriterRequest.Subject subject) {
        this.roles = reports.roles();
        this.reports = reports;
        this.subject = subject;
    }

    @Override
    public boolean isLineSlow() {
        return roles.resolver().isLineSlow();
    }

    @Override
    public Lookup lookUp(FollowSpec spec, boolean recheck) {
        NameLookup lookup = new NameLookup(link -> spec.terms().listed()
                ? roles.lookup().followed().findLabel(link, true, recheck)
                : roles.lookup()
                        .find(
                                link,
                                false,
                                DirectChoice.of(subject.direct().orElse(null)),
                                recheck ? LookupMode.RECHECK : LookupMode.FOLLOW));
        Resolution.Pending name = pending(roles.resolver().start(subject.target()));
        while (name.labels().size() > 1) {
            name = pending(ZoneResolver.next(name, lookup.find(name.zone())));
        }
        FoundZone found = lookup.find(name.zone());
        signals = Optional.of(ZoneSignals.of(name.zone().address(), found.head()));
        return new Lookup(
                ZoneLabels.sightingOf(found, name.labels().getFirst(), ZoneLabels.isBrought(roles, found, spec)),
                () -> ZoneLabels.heeding(
                        roles,
                        found,
                        spec.terms().listed()
                                ? roles.reads().awaitNews(found, found.isolation())
                                : roles.reads().awaitNews(found)),
                roles.resolver().heldBack(found));
    }

    /** Returns the reader for the zone that has the last label. */
    @Override
    public Optional<ZoneSignals> signals(FollowSpec spec) {
        return signals;
    }

    @Override
    public Optional<ZoneAddress> address(FollowSpec spec) {
        return Optional.of(
                pending(roles.resolver().start(subject.target())).zone().address());
    }

    @Override
    public Optional<String> refuserOf(FollowSpec spec, String sender, Bytes32 capsule) {
        return ReportBoard.refuserOf(reports, () -> reports.labelOf(subject.target()), spec, sender, capsule);
    }

    private static Resolution.Pending pending(Resolution name) {
        if (name instanceof Resolution.Pending pending) {
            return pending;
        }
        throw new ZoneFailure(
                ZoneFailure.Reason.UNKNOWN_NAME, RolloutFailure.noCapsule().sentence());
    }
}
