package org.nonos.mesh.apps.hosting.service.web.browser;

import org.nonos.mesh.admin.zone.SiteJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.hosting.service.browser.LocalWebServer;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Looks up a link, name, capsule id or service address, and returns the URL at which a browser on"
                        + " the node's machine can open it. The target `follow:LABEL.ZONE` opens whichever release that follow runs.")
record OpenSite(LocalWebServer server) {

    @PostMapping("/sites")
    Mono<SiteJson> openSite(@RequestParam(defaultValue = "false") boolean stale, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> new SiteJson(server.open(ZoneCalls.text(body), stale)));
    }
}
