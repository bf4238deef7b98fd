package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.label.ReleasePruner;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.gateway.service.web.capsule.UploadRoom;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Mono;

/** Finds room with the authority of the request's token. Its call blocks. */
record CallerRoom(UploadRoom room, ServerHttpRequest request) implements ReleasePruner.Room {
    @Override
    public Optional<String> shortage(long bytes) {
        return room.check(request, bytes)
                .then(Mono.<String>empty())
                .onErrorResume(thrown -> {
                    CallFailure failure = CallFailure.of(thrown);
                    return failure.code().equals(ErrorCodes.RESOURCE_EXHAUSTED)
                            ? Mono.just(failure.detail())
                            : Mono.error(failure);
                })
                .blockOptional();
    }

    @Override
    public boolean isLimited() {
        return PublishScope.limits(request);
    }
}
