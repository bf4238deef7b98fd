package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One stream of a core, carried out by virtual threads: what is sent goes in order, and so does what is received. */
final class CoreStream {

    /** Each errand may wait for the far node as long as it takes: the core says when to break off. */
    static final Executor THREADS =
            errand -> Thread.ofVirtual().name("mesh-gateway-service-stream").start(errand);

    private static final Logger LOG = LoggerFactory.getLogger(CoreStream.class);

    private final Consumer<StreamFailure> broken;
    private @Nullable FramedStream stream;
    private @Nullable Thread opening;
    private CompletableFuture<Void> sent;
    private CompletableFuture<Void> received;
    private boolean over;

    /** Opens it; blocks. */
    interface Opener {
        ByteStream open() throws StreamFailure;
    }

    /** What is done with it; blocks. */
    interface Errand {
        void on(FramedStream stream) throws StreamFailure;
    }

    /** @param broken told once, when it can no longer be used, unless the core broke it off */
    CoreStream(Opener opener, Consumer<StreamFailure> broken) {
        this.broken = broken;
        this.sent = CompletableFuture.runAsync(() -> guarded(() -> opened(opener)), THREADS);
        this.received = sent;
    }

    /** One that stands. */
    CoreStream(ByteStream stream, Consumer<StreamFailure> broken) {
        this.broken = broken;
        this.stream = new FramedStream(stream);
        this.sent = CompletableFuture.completedFuture(null);
        this.received = sent;
    }

    private interface Step {
        void run() throws StreamFailure;
    }

    private void guarded(Step step) {
        try {
            step.run();
        } catch (StreamFailure e) {
            fail(e);
            throw new CompletionException(e);
        } catch (RuntimeException e) {
            LOG.error("a stream of an onion service failed", e);
            fail(new StreamFailure(EndReason.FAILED, "this node had an internal error on the stream"));
            throw e;
        }
    }

    private void opened(Opener opener) throws StreamFailure {
        synchronized (this) {
            if (over) {
                throw new StreamFailure(EndReason.FAILED, "the stream was cancelled before it was opened");
            }
            opening = Thread.currentThread();
        }
        ByteStream open = opener.open();
        boolean late;
        synchronized (this) {
            opening = null;
            late = over;
            stream = new FramedStream(open);
        }
        if (late) {
            open.fail(EndReason.FAILED);
        }
    }

    private synchronized FramedStream stream() throws StreamFailure {
        if (stream == null) {
            throw new StreamFailure(EndReason.FAILED, "the stream was never opened");
        }
        return stream;
    }

    /** Done after all that was to be sent before. It fails with the stream. */
    synchronized CompletableFuture<Void> send(Errand errand) {
        sent = sent.thenRunAsync(() -> guarded(() -> errand.on(stream())), THREADS);
        return sent;
    }

    synchronized void receive(Errand errand) {
        received = received.thenRunAsync(() -> guarded(() -> errand.on(stream())), THREADS);
    }

    private void fail(StreamFailure failure) {
        if (end(failure.reason() == EndReason.DONE ? EndReason.FAILED : failure.reason())) {
            broken.accept(failure);
        }
    }

    /** Ends both directions, also while it is being opened, and tells nobody. */
    void breakOff(EndReason reason) {
        end(reason);
    }

    /** False when it had ended before. */
    private boolean end(EndReason reason) {
        FramedStream open;
        synchronized (this) {
            if (over) {
                return false;
            }
            over = true;
            open = stream;
            if (opening != null && !opening.equals(Thread.currentThread())) {
                opening.interrupt();
            }
        }
        if (open != null) {
            open.fail(reason);
        }
        return true;
    }
}
