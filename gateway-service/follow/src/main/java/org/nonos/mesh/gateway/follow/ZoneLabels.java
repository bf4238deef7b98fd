package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.reader.FoundZone;
import org.nonos.mesh.gateway.zone.remote.Isolation;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneLink;

/** Reads labels as a followed folder reads its zone: over circuits with vanguards, and through the resolver that refuses old heads. */
public record ZoneLabels(NodeRoles roles) implements LabelSource {

    @Override
    public Sighting lookUp(FollowSpec spec, boolean recheck) {
        ZoneLink link = spec.link()
                .orElseGet(() -> roles.resolver().linkOf(spec.name().zone().text()));
        Bytes32 zone = link.address().id().hash();
        // A public fetch can reveal whose lookup preceded it, so listed follows have their own circuits.
        Isolation isolation = Isolation.of(spec.terms().listed() ? "listed-follow" : "follow", zone)
                .withVanguards();
        FoundZone found = roles.lookup().followed().find(link, false, isolation, recheck);
        boolean own = roles.owned()
                .find(zone)
                .filter(it -> it.head().equals(found.head()))
                .isPresent();
        return new Sighting(
                zone,
                found.head().version(),
                found.head().expiresAtMillis(),
                found.content().labels().get(spec.name().label()) instanceof LabelTarget.Capsule(Bytes32 id)
                        ? Optional.of(id)
                        : Optional.empty(),
                found.confirmed() || own,
                () -> roles.reads().awaitNews(found, isolation));
    }
}
