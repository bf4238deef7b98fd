package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.service.zone.KnownContacts;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.InvitingLink;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the zone with a link that works outside this mesh. The link contains the"
                + " addresses of this node's peers, or this node's own address, which identifies it.")
record InviteToZone(OwnerService owner, KnownContacts contacts) {

    @PostMapping("/zones/{zone}/invite")
    Mono<ZoneJson> inviteToZone(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(
                owner.show(zone), link -> InvitingLink.of(link, contacts.peers(), contacts.invitation()), null));
    }
}
