package org.nonos.mesh.gateway.service.web.node;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.node.TrafficJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "Lists the byte counts of the last hour at intervals of 5 seconds, on a single page.")
final class ShowTraffic {

    private final TrafficHistory history;

    ShowTraffic(TrafficHistory history) {
        this.history = history;
    }

    @GetMapping("/traffic")
    Page<TrafficJson> traffic() {
        return Paging.of(history.all());
    }
}
