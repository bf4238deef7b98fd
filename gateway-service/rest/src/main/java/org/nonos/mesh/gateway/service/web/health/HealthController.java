package org.nonos.mesh.gateway.service.web.health;

import io.swagger.v3.oas.annotations.Hidden;
import org.nonos.mesh.admin.node.HealthJson;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Answers monitors with 200 while the node can do all of its work, and otherwise with 503 and the names of what fails. */
@Hidden
@RestController
public class HealthController {
    private final HealthService health;

    public HealthController(HealthService health) {
        this.health = health;
    }

    @GetMapping("/healthz")
    Mono<ResponseEntity<HealthJson>> health() {
        return health.recent()
                .map(report -> HealthJson.of(report.layers()))
                .map(verdict -> ResponseEntity.status(
                                verdict.healthy() ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(verdict));
    }
}
