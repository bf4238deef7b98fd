package org.nonos.mesh.apps.releases.service.web.token;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.PublishTokens;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(
        summary =
                "Lists the publish and manager tokens without their secrets, on a single page. It needs the admin token.",
        adminOnly = true)
record ListPublishTokens(PublishTokens tokens) {

    @GetMapping("/publish-tokens")
    Page<PublishTokenJson> list() {
        return Paging.of(tokens.all());
    }
}
