package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.reactivestreams.Subscription;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;

/**
 * Passes a request body on to the state layer as it arrives. The next piece is asked of the client only while the
 * layer takes more, so this process holds a few pieces of a capsule, whatever its size. Once the layer has refused, the
 * rest is read and dropped: most clients look for an answer only when they have sent all, and find a broken connection
 * where that was closed before.
 *
 * <p>The state layer publishes only when the call is completed, which happens once the whole body has passed the scanner.
 */
final class CapsuleUpload extends BaseSubscriber<DataBuffer> {

    private static final int PART_BYTES = 64 * 1024;

    private static final int PREFETCHED_BUFFERS = 16;
    /** How long a client may go on sending what nobody wants. */
    private static final long DROP_SECONDS = 5;

    private final MonoSink<PublishedCapsule> answer;
    private final Flux<DataBuffer> body;
    private final PublishHeader header;
    private final SecretScanner scanner;
    private @Nullable ClientCallStreamObserver<PublishPart> call;
    private boolean asked;
    private boolean over;
    private @Nullable Throwable refusal;

    private CapsuleUpload(
            MonoSink<PublishedCapsule> answer, Flux<DataBuffer> body, PublishHeader header, SecretScanner scanner) {
        this.scanner = scanner;
        this.answer = answer;
        this.body = body;
        this.header = header;
    }

    static Mono<PublishedCapsule> publish(
            Channel state, PublishHeader header, Flux<DataBuffer> body, SecretScanner scanner) {
        return Mono.create(answer -> {
            CapsuleUpload upload = new CapsuleUpload(answer, body, header, scanner);
            answer.onCancel(upload::abort);
            StateGrpc.newStub(state).publishCapsule(upload.new Answer());
            upload.begin();
        });
    }

    private ClientCallStreamObserver<PublishPart> call() {
        return java.util.Objects.requireNonNull(call);
    }

    private void begin() {
        call().onNext(PublishPart.newBuilder().setHeader(header).build());
        // The scanner inflates archives, which is no work for an event loop.
        body.publishOn(Schedulers.boundedElastic(), PREFETCHED_BUFFERS)
                .doOnDiscard(DataBuffer.class, DataBufferUtils::release)
                .subscribe(this);
    }

    @Override
    protected synchronized void hookOnSubscribe(Subscription subscription) {
        if (refusal != null) {
            requestUnbounded();
        }
        askIfReady();
    }

    private synchronized void askIfReady() {
        if (!over && !asked && upstream() != null && call().isReady()) {
            asked = true;
            request(1);
        }
    }

    @Override
    protected void hookOnNext(DataBuffer buffer) {
        try {
            while (!isOver() && buffer.readableByteCount() > 0) {
                byte[] part = new byte[Math.min(PART_BYTES, buffer.readableByteCount())];
                buffer.read(part);
                scanner.update(part, 0, part.length).ifPresentOrElse(this::refuse, () -> send(part));
            }
        } finally {
            DataBufferUtils.release(buffer);
        }
        synchronized (this) {
            asked = false;
        }
        askIfReady();
    }

    private synchronized boolean isOver() {
        return over;
    }

    private synchronized void send(byte[] part) {
        if (!over) {
            call().onNext(PublishPart.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(part))
                    .build());
        }
    }

    /** The cancellation comes back as {@link Answer#onError}. */
    private synchronized void refuse(FoundSecret found) {
        if (!over) {
            over = true;
            refusal = SecretGuard.refusal("The upload", found);
            call().cancel("the upload was refused", null);
        }
    }

    @Override
    protected void hookOnComplete() {
        scanner.finish().ifPresent(this::refuse);
        synchronized (this) {
            if (!over) {
                call().onCompleted();
            }
        }
        passRefusalOn();
    }

    private void passRefusalOn() {
        Throwable told;
        synchronized (this) {
            told = refusal;
            refusal = null;
        }
        if (told != null) {
            cancel();
            answer.error(told);
        }
    }

    @Override
    protected void hookOnError(Throwable failure) {
        // Half a capsule: the state layer forgets it.
        abort();
        answer.error(failure);
    }

    private synchronized void abort() {
        if (!over) {
            over = true;
            call().cancel("the upload broke off", null);
        }
        cancel();
    }

    /** What the state layer says. */
    private final class Answer implements ClientResponseObserver<PublishPart, PublishedCapsule> {

        @Override
        public void beforeStart(ClientCallStreamObserver<PublishPart> stream) {
            call = stream;
            stream.setOnReadyHandler(CapsuleUpload.this::askIfReady);
        }

        @Override
        public void onNext(PublishedCapsule published) {
            answer.success(published);
        }

        @Override
        public void onError(Throwable failure) {
            synchronized (CapsuleUpload.this) {
                if (!over) {
                    refusal = failure;
                }
                over = true;
                requestUnbounded();
            }
            if (isDisposed()) {
                passRefusalOn();
            } else {
                Schedulers.parallel().schedule(CapsuleUpload.this::passRefusalOn, DROP_SECONDS, TimeUnit.SECONDS);
            }
        }

        @Override
        public void onCompleted() {
            synchronized (CapsuleUpload.this) {
                over = true;
            }
            cancel();
            answer.success();
        }
    }
}
