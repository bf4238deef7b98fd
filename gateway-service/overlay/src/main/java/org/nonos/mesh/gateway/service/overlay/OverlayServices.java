package org.nonos.mesh.gateway.service.overlay;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.rendezvous.ExposedService;

/** Which exposed services are also for people who have only a client of Tor or Anyone. */
public final class OverlayServices {

    static final String FILE = "overlay-services";

    private final ExposeHandler exposed;
    private final WordFile file;
    private volatile List<String> ids;

    OverlayServices(IdentityCustody identity, ExposeHandler exposed) {
        this.exposed = exposed;
        this.file = new WordFile(identity.folder().path().resolve(FILE));
        this.ids = file.read();
    }

    /** The overlay knows nothing of a service's clients, so one that is for named clients is not there. */
    List<ExposedService> all() {
        return ids.isEmpty()
                ? List.of()
                : open().filter(service -> ids.contains(service.id())).toList();
    }

    /** The daemon connects to 127.0.0.1 itself, so for a service on another host it would expose the wrong program. */
    private Stream<ExposedService> open() {
        return exposed.all().stream()
                .filter(view -> !view.suspended())
                .map(ExposeHandler.View::service)
                .filter(service ->
                        service.clients().isEmpty() && service.targetHost().isEmpty());
    }

    /** Empty where there is no such service that is open to everyone. */
    synchronized Optional<ExposedService> add(String id) {
        Optional<ExposedService> found =
                open().filter(service -> service.id().equals(id)).findFirst();
        if (found.isPresent()) {
            List<String> now = Stream.concat(all().stream().map(ExposedService::id), Stream.of(id))
                    .distinct()
                    .toList();
            file.write(now);
            ids = now;
        }
        return found;
    }
}
