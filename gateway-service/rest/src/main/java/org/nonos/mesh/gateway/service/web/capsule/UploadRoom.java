package org.nonos.mesh.gateway.service.web.capsule;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.PausingBody;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.RoomRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.StorageView;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds room for uploads. The operator's upload evicts other copies if necessary, but a publish token gets only the room that is free. */
public final class UploadRoom {

    private static final Duration DROP_TIMEOUT = Duration.ofSeconds(5);

    private final LayerCalls layers;

    /** These are the running uploads of publish tokens with their lengths. They must not count on the same room. */
    private final Map<PausingBody, Long> pending = new ConcurrentHashMap<>();

    public UploadRoom(LayerCalls layers) {
        this.layers = layers;
    }

    /** Completes if the caller can upload this many bytes now. It reserves nothing. */
    public Mono<Void> check(ServerHttpRequest caller, long bytes) {
        return PublishScope.limits(caller)
                ? freeBytes().flatMap(free -> fits(bytes, free) ? Mono.empty() : Mono.error(shortage(bytes, free)))
                : layers.state(
                                StateGrpc.StateStub::makeRoom,
                                RoomRequest.newBuilder().setLength(bytes).build(),
                                LayerCalls.LONG)
                        .then();
    }

    /** Runs the upload, unless it comes with a publish token and would evict something. */
    <T> Mono<T> admit(ServerHttpRequest request, long bytes, Function<Flux<DataBuffer>, Mono<T>> upload) {
        if (!PublishScope.limits(request)) {
            return upload.apply(request.getBody());
        }

        if (bytes < 0) {
            return refuse(
                    request,
                    CallFailure.badRequest(
                            ErrorCodes.BAD_REQUEST,
                            "An upload with a publish token needs a Content-Length. Publish a file or folder instead of a pipe."));
        }
        PausingBody body = new PausingBody(request);
        return freeBytes()
                .flatMap(free -> reserve(body, bytes, free)
                        ? Mono.defer(() -> upload.apply(body.bytes())).doFinally(_ -> pending.remove(body))
                        : refuse(request, shortage(bytes, free)));
    }

    /** Most clients read the answer only after they have sent everything, so the body is read for a moment and dropped. */
    public static <T> Mono<T> refuse(ServerHttpRequest request, CallFailure refusal) {
        return request.getBody()
                .map(DataBufferUtils::release)
                .take(DROP_TIMEOUT)
                .then(Mono.error(refusal));
    }

    private synchronized boolean reserve(PausingBody body, long bytes, long freeBytes) {
        if (!fits(bytes, freeBytes)) {
            return false;
        }
        pending.put(body, bytes);
        return true;
    }

    private boolean fits(long bytes, long freeBytes) {
        return bytes
                <= freeBytes
                        - pending.values().stream().mapToLong(Long::longValue).sum();
    }

    /** If only other uploads are in the way, those that have paused for long are ended, so that a retry finds their room. */
    private CallFailure shortage(long bytes, long freeBytes) {
        if (bytes > freeBytes) {
            return noRoom(bytes);
        }
        pending.keySet().forEach(PausingBody::endIfPaused);
        return CallFailure.busy("Other uploads have reserved the node's free room. Try again when they have finished.");
    }

    private Mono<Long> freeBytes() {
        return layers.state(StateGrpc.StateStub::storage, Empty.getDefaultInstance(), LayerCalls.PATIENT)
                .map(UploadRoom::freeBytesOf);
    }

    private static long freeBytesOf(StorageView storage) {
        long ofQuota = storage.getQuotaBytes() == 0 ? Long.MAX_VALUE : storage.getQuotaBytes() - storage.getUsedBytes();
        return Math.min(ofQuota, storage.getFreeBytes() - storage.getFloorBytes());
    }

    private static CallFailure noRoom(long bytes) {
        return new CallFailure(
                CallFailure.Kind.NO_ROOM,
                ErrorCodes.RESOURCE_EXHAUSTED,
                "The node has no free room for " + DiskRoom.text(bytes)
                        + ", and a publish token may not evict other capsules."
                        + " Its operator can remove capsules, free disk space, or raise mesh.state.storage.quota-bytes.");
    }
}
