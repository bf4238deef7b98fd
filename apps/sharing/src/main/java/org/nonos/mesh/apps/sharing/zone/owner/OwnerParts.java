package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.zone.ZoneHead;

/** The tables and connections of the owner's role. Commands and visits work on the same ones. */
public record OwnerParts(
        ZoneContext context,
        ZoneNetwork network,
        OwnerStore store,
        TicketTable tickets,
        WebHosts webHosts,
        MirrorAccess mirrors,
        SelfHosting hosting,
        KeyDeposits deposits,
        SettledZones settled,
        DeliveredHeads deliveries) {

    ZoneFacts factsOf(OwnedZone zone, boolean staged) {
        ZoneHead head = zone.head();
        return new ZoneFacts(
                zone,
                context.nowMillis(),
                context.confirmedMillis(),
                staged,
                store.packs().hasAll(head),
                context.isMisdated(head),
                context.accepts(zone.published()),
                hosting.serves(zone.hash()),
                !tickets.isEmpty(),
                network.ring().directories(head.zone()),
                webHosts.mirrorOf(zone.hash()),
                deliveries.of(zone.hash()));
    }

    /** A hidden service's circuits cost over 100 MB a day, so none stands by for a settled zone. */
    void reviewHosting(OwnedZone zone, boolean justChanged) {
        if (settled.find(zone).isPresent()) {
            hosting.stop(zone.hash());
        } else {
            hosting.review(zone, justChanged);
        }
    }
}
