package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "whether this node is reachable, what its router does, and whether its clock is right")
final class ShowDiagnosis {

    private final Links links;
    private final MappingService mappings;
    private final ClockService clock;

    ShowDiagnosis(Links links, MappingService mappings, ClockService clock) {
        this.links = links;
        this.mappings = mappings;
        this.clock = clock;
    }

    record DiagnosisJson(List<CheckJson> checks) {}

    @GetMapping("/doctor")
    DiagnosisJson diagnosis() {
        return new DiagnosisJson(List.of(
                NetworkChecks.links(links),
                NetworkChecks.reach(links, false),
                NetworkChecks.reach(links, true),
                NetworkChecks.router(mappings.last(), links.port()),
                NetworkChecks.clock(clock, links)));
    }
}
