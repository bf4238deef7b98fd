package org.nonos.mesh.gateway.service.web.browser;

import org.nonos.mesh.admin.zone.SiteJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.gateway.service.browser.LocalWebServer;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "looks a link, name, capsule id or service address up, and answers the URL at which a browser on the node's machine shows it. stale: an expired version will do")
record OpenSite(LocalWebServer server) {

    @PostMapping("/sites")
    Mono<SiteJson> openSite(@RequestParam(defaultValue = "false") boolean stale, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> new SiteJson(server.open(ZoneCalls.text(body), stale)));
    }
}
