package org.nonos.mesh.state.service.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.slf4j.LoggerFactory;

/** Streams a capsule, or what there is of it, to a local caller, chunk by chunk, each checked; waits while the caller is slow. */
final class ContentCall implements Runnable {

    private static final long SLOWEST_MILLIS = 60_000;

    private final StateEngine engine;
    private final Bytes32 capsuleId;
    private final long maxBytes;
    private final ServerCallStreamObserver<ContentPart> answer;
    private final Object readiness = new Object();

    /** @param maxBytes 0: all of a held capsule; otherwise whole chunks of what is readable, from its beginning */
    ContentCall(StateEngine engine, Bytes32 capsuleId, long maxBytes, ServerCallStreamObserver<ContentPart> answer) {
        this.engine = engine;
        this.capsuleId = capsuleId;
        this.maxBytes = maxBytes;
        this.answer = answer;
    }

    /** Returns at once; the content goes out on a thread of its own, so that readiness can be heard of meanwhile. */
    @Override
    public void run() {
        answer.setOnReadyHandler(this::wake);
        answer.setOnCancelHandler(this::wake);
        Thread.ofVirtual().name("mesh-state-content").start(this::read);
    }

    private void wake() {
        synchronized (readiness) {
            readiness.notifyAll();
        }
    }

    private void read() {
        try (ContentLease lease = ContentLease.open(engine, capsuleId)) {
            CapsuleInfo capsule = engine.core().request(ask -> new StateInput.AskCapsule(capsuleId, ask));
            boolean all = maxBytes == 0;
            long bytes = all ? capsule.readableBytes() : Math.min(capsule.readableBytes(), maxBytes);
            if (bytes == 0 || all && !capsule.held()) {
                throw Status.FAILED_PRECONDITION
                        .withDescription("This node does not hold the capsule; fetch it first.")
                        .asRuntimeException();
            }
            stream(capsule.manifest().description().layout(), bytes, lease);
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    private void stream(ShardLayout layout, long bytes, ContentLease lease) {
        try {

            for (int index = 0; (long) index * ShardLayout.CHUNK_BYTES < bytes; index++) {
                if (!waitUntilReady()) {
                    answer.onError(Status.DEADLINE_EXCEEDED
                            .withDescription("The content was not read for a minute.")
                            .asRuntimeException());
                    return;
                }
                Optional<byte[]> chunk = engine.served().chunk(capsuleId, layout, index);
                if (chunk.isEmpty()) {
                    answer.onError(Status.DATA_LOSS
                            .withDescription("A stored chunk is damaged; it is being fetched again.")
                            .asRuntimeException());
                    return;
                }
                answer.onNext(ContentPart.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(chunk.get()))
                        .build());
            }
            answer.onCompleted();
            if (bytes == layout.length()) {
                lease.delivered();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException | StatusRuntimeException e) {
            // The caller has gone.
            LoggerFactory.getLogger(ContentCall.class).debug("content not read to its end", e);
        } catch (StoreException e) {
            answer.onError(Status.UNAVAILABLE
                    .withDescription("The state layer " + e.getMessage() + ". "
                            + e.trouble().remedy())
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
