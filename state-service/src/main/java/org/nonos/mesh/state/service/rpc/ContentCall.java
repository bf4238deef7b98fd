package org.nonos.mesh.state.service.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.trace.TraceContext;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.slf4j.LoggerFactory;

/** Streams a capsule, or a part of it, to a local caller, chunk by chunk, each checked; waits while the caller is slow. */
final class ContentCall implements Runnable {

    private static final long SLOWEST_MILLIS = 60_000;

    private final StateEngine engine;
    private final Bytes32 capsuleId;
    private final ContentRequest request;
    private final ServerCallStreamObserver<ContentPart> answer;
    private final Object readiness = new Object();

    ContentCall(
            StateEngine engine,
            Bytes32 capsuleId,
            ContentRequest request,
            ServerCallStreamObserver<ContentPart> answer) {
        this.engine = engine;
        this.capsuleId = capsuleId;
        this.request = request;
        this.answer = answer;
    }

    /** Returns at once; the content goes out on a thread of its own, so that readiness can be heard of meanwhile. */
    @Override
    public void run() {
        answer.setOnReadyHandler(this::wake);
        answer.setOnCancelHandler(this::wake);
        Thread.ofVirtual().name("mesh-state-content").start(TraceContext.carry(this::read));
    }

    private void wake() {
        synchronized (readiness) {
            readiness.notifyAll();
        }
    }

    private void read() {
        try (ContentLease lease = ContentLease.open(engine, capsuleId)) {
            CapsuleInfo capsule = engine.core().request(ask -> new StateInput.AskCapsule(capsuleId, ask));
            ShardLayout layout = capsule.manifest().description().layout();
            boolean fetches = request.getFetch() && !capsule.held();
            boolean all = request.getMaxBytes() == 0;
            long available = (fetches ? layout.length() : capsule.readableBytes()) - request.getOffset();
            long bytes = all ? available : Math.min(available, request.getMaxBytes());
            if (request.getOffset() < 0 || bytes <= 0 || all && !capsule.held() && !fetches) {
                throw LayerRefusal.conflict(
                        LayerRefusal.CAPSULE_NOT_HELD, "This node does not hold the capsule; fetch it first.");
            }
            stream(layout, request.getOffset() + bytes, fetches, lease);
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    private void stream(ShardLayout layout, long end, boolean fetches, ContentLease lease) {
        long offset = request.getOffset();
        int last = (int) ((end - 1) / ShardLayout.CHUNK_BYTES);
        try (FetchedChunks fetched = new FetchedChunks(engine, capsuleId, layout, last)) {
            for (int index = (int) (offset / ShardLayout.CHUNK_BYTES); index <= last; index++) {
                if (!waitUntilReady()) {
                    answer.onError(Status.DEADLINE_EXCEEDED
                            .withDescription("The download was cancelled because the client read nothing for a minute.")
                            .asRuntimeException());
                    return;
                }
                Optional<byte[]> chunk = fetches
                        ? Optional.of(fetched.read(index, answer::isCancelled))
                        : engine.served().chunk(capsuleId, layout, index);
                if (chunk.isEmpty()) {
                    answer.onError(Status.DATA_LOSS
                            .withDescription("A stored chunk is damaged; it is being fetched again.")
                            .asRuntimeException());
                    return;
                }
                long start = (long) index * ShardLayout.CHUNK_BYTES;
                int from = (int) Math.max(0, offset - start);
                int to = (int) Math.min(chunk.get().length, end - start);
                answer.onNext(ContentPart.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(chunk.get(), from, to - from))
                        .build());
            }
            answer.onCompleted();
            if (end - offset == layout.length()) {
                lease.delivered();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            // The caller has gone.
            LoggerFactory.getLogger(ContentCall.class).debug("content not read to its end", e);
        } catch (StoreException e) {
            answer.onError(Status.UNAVAILABLE
                    .withDescription("The state layer " + e.getMessage() + ". "
                            + e.trouble().remedyForRequest())
                    .asRuntimeException());
        }
    }

    private boolean waitUntilReady() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLOWEST_MILLIS);
        synchronized (readiness) {
            while (!answer.isReady() && !answer.isCancelled()) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (left <= 0) {
                    return false;
                }
                readiness.wait(Math.min(left, 1_000));
            }
        }
        return !answer.isCancelled();
    }
}
