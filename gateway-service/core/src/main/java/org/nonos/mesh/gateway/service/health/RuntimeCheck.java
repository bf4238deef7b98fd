package org.nonos.mesh.gateway.service.health;

import java.time.Duration;
import reactor.core.publisher.Mono;

/** Checks the capsule runtime, where it runs in a container of its own. */
public interface RuntimeCheck {

    /** Emits whether the runtime answered in time. It emits nothing if the gateway starts its runners itself. */
    Mono<Boolean> answers(Duration timeout);
}
