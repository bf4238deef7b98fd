package org.nonos.mesh.gateway.service.web.capsule;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.RoomRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.StorageView;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Mono;

/** Finds room for uploads. The operator's upload evicts other copies if necessary, but a publish token gets only the room that is free. */
public final class UploadRoom {

    private static final Duration DROP_TIMEOUT = Duration.ofSeconds(5);

    private final LayerCalls layers;

    /** This is the total length of the running uploads of publish tokens, which must not count on the same room. */
    private final AtomicLong pendingBytes = new AtomicLong();

    public UploadRoom(LayerCalls layers) {
        this.layers = layers;
    }

    /** Completes if the caller can upload this many bytes now. It reserves nothing. */
    public Mono<Void> check(ServerHttpRequest caller, long bytes) {
        return PublishScope.limits(caller)
                ? freeBytes()
                        .flatMap(free -> bytes > free - pendingBytes.get() ? Mono.error(noRoom(bytes)) : Mono.empty())
                : layers.state(
                                StateGrpc.StateStub::makeRoom,
                                RoomRequest.newBuilder().setLength(bytes).build(),
                                LayerCalls.LONG)
                        .then();
    }

    /** Runs the upload, unless it comes with a publish token and would evict something. */
    <T> Mono<T> admit(ServerHttpRequest request, long bytes, Mono<T> upload) {
        if (!PublishScope.limits(request)) {
            return upload;
        }

        if (bytes < 0) {
            return refuse(
                    request,
                    CallFailure.badRequest(
                            ErrorCodes.BAD_REQUEST,
                            "An upload with a publish token needs a Content-Length. Publish a file or folder instead of a pipe."));
        }
        return freeBytes()
                .flatMap(free -> reserve(bytes, free)
                        ? upload.doFinally(_ -> pendingBytes.addAndGet(-bytes))
                        : refuse(request, noRoom(bytes)));
    }

    /** Most clients read the answer only after they have sent everything, so the body is read for a moment and dropped. */
    public static <T> Mono<T> refuse(ServerHttpRequest request, CallFailure refusal) {
        return request.getBody()
                .map(DataBufferUtils::release)
                .take(DROP_TIMEOUT)
                .then(Mono.error(refusal));
    }

    private synchronized boolean reserve(long bytes, long freeBytes) {
        if (bytes > freeBytes - pendingBytes.get()) {
            return false;
        }
        pendingBytes.addAndGet(bytes);
        return true;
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
