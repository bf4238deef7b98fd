package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.service.zone.ContactDialer;
import org.nonos.mesh.apps.sharing.service.zone.ZoneProperties;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.DialPolicy;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Connects to the nodes that a link names, which thereby learn this node's identity and"
                + " address. `mesh get` uses a temporary node for this.")
record JoinByLink(ContactDialer dialer, ZoneProperties properties) {

    @PostMapping("/reads/join")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> joinByLink(@RequestBody TargetJson body) {
        return ZoneCalls.run(() -> {
            ZoneLink link = ZoneFailure.require(ZoneLink.parse(ZoneCalls.text(body)), ZoneFailure.Reason.BAD_LINK);
            if (properties.dialLinks() == DialPolicy.NEVER) {
                throw new ZoneFailure(ZoneFailure.Reason.DENIED, "The setting " + DialPolicy.SETTING + " forbids it.");
            }
            if (!dialer.dialAny(link.contacts())) {
                throw new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, "None of the link's contacts answers.");
            }
        });
    }
}
