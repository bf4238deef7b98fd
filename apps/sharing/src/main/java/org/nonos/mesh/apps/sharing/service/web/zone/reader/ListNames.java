package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.NameJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists this node's local names (petnames). It needs the admin token.", adminOnly = true)
record ListNames(ReaderService reader) {

    @GetMapping("/names")
    Mono<Page<NameJson>> listNames(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(() -> reader.names().stream().map(ReadMapper::of), NameJson::name, limit, cursor);
    }
}
