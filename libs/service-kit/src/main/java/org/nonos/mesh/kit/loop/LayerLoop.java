package org.nonos.mesh.kit.loop;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.identity.Signer.SigningUnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What surrounds a layer's {@link CoreLoop}, the same for all layers: who gives way when there is too much to do, who
 * waits for an answer, and what the gateway signs.
 */
public final class LayerLoop<I, E> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LayerLoop.class);

    /** Questions whose answer is still to come; more are refused. */
    public static final int MAX_ASKS = 4_096;

    private static final long OWN_WAIT_MILLIS = 1_000;
    private static final long ASK_WAIT_MILLIS = 100;
    private static final long ANSWER_WAIT_MILLIS = 3_000;
    private static final long OVERLOAD_SHOWN_MILLIS = 60_000;

    private final CoreLoop<I, E> loop;
    private final Refusals refusals;
    private final Findings findings;
    private final Finding overloaded;
    private final @Nullable Pen pen;
    private final ExecutorService signing;
    private final AtomicInteger asks = new AtomicInteger();
    private final AtomicBoolean shown = new AtomicBoolean();
    private volatile long overloadedAtNanos;

    /** @param unsigned stands while the signer does not answer */
    private record Pen(Signer signer, Finding unsigned) {}

    /** For a layer that signs nothing; the rest is as below. */
    public LayerLoop(String name, CoreLoop<I, E> loop, Refusals refusals, Findings findings, Finding overloaded) {
        this(name, loop, refusals, findings, overloaded, null);
    }

    /**
     * @param overloaded stands for a minute after the last input that was dropped
     * @param unsigned stands until the gateway signs again
     */
    public LayerLoop(
            String name,
            CoreLoop<I, E> loop,
            Refusals refusals,
            Findings findings,
            Finding overloaded,
            Signer signer,
            Finding unsigned) {
        this(name, loop, refusals, findings, overloaded, new Pen(signer, unsigned));
    }

    private LayerLoop(
            String name,
            CoreLoop<I, E> loop,
            Refusals refusals,
            Findings findings,
            Finding overloaded,
            @Nullable Pen pen) {
        this.loop = loop;
        this.refusals = refusals;
        this.findings = findings;
        this.overloaded = overloaded;
        this.pen = pen;
        this.signing = Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .name("mesh-" + name + "-signing")
                .daemon(true)
                .factory());
    }

    public LayerLoop<I, E> start() {
        loop.start();
        return this;
    }

    /**
     * Tells the core something. There may be no room: then what comes {@link FromAfar} is dropped at once, all else
     * after a second. False when it was dropped.
     */
    public boolean tell(I input) {
        boolean taken = input instanceof FromAfar ? loop.offer(input) : loop.offer(input, OWN_WAIT_MILLIS);
        if (!taken) {
            tooMuch();
        }
        return taken;
    }

    /** Tells the core something only if there is room at once. A refusal is not counted, because the caller keeps the input. */
    public boolean offer(I input) {
        return loop.offer(input);
    }

    /** As {@link #tell}, for what must not get lost; from any thread, the core's own too. */
    public void tellSurely(I input) {
        if (!loop.offer(input)) {
            loop.schedule(input, 0);
        }
    }

    /** Tells it later, and surely. */
    public void schedule(I input, long delayMillis) {
        loop.schedule(input, delayMillis);
    }

    /** Now and after every period. */
    public void repeat(I input, long periodMillis) {
        loop.repeat(input, periodMillis);
    }

    /**
     * Asks the core. The answer comes on the core's thread, after whatever it rests on is durable; where none comes
     * within three seconds the future ends with a {@link java.util.concurrent.TimeoutException}, and with a
     * {@link BusyException} where the question found no room. A {@link StoreException} says that the disk has kept the core from
     * beginning, and that the core never will.
     */
    public <A> CompletableFuture<A> ask(Function<Ask<A>, I> question) {
        return ask(question, ANSWER_WAIT_MILLIS);
    }

    /** As {@link #ask(Function)}, with another patience. */
    public <A> CompletableFuture<A> ask(Function<Ask<A>, I> question, long patienceMillis) {
        CompletableFuture<A> answer = new CompletableFuture<>();
        I input = question.apply(answer::complete);
        Optional<StoreException> full = loop.lacksRoomFor(input);
        if (full.isPresent()) {
            return CompletableFuture.failedFuture(full.get());
        }
        asks.incrementAndGet();
        CompletableFuture<A> asked = answer.orTimeout(patienceMillis, TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        loop.withdraw(input).map(Throwable.class::cast).orElse(failure)))
                .whenComplete((value, failure) -> asks.decrementAndGet());
        if (asks.get() > MAX_ASKS || !loop.offer(input, ASK_WAIT_MILLIS)) {
            tooMuch();
            answer.completeExceptionally(new BusyException());
        }
        return asked;
    }

    private void tooMuch() {
        refusals.count("overloaded");
        overloadedAtNanos = System.nanoTime();
        if (shown.compareAndSet(false, true)) {
            findings.raise(overloaded);
            later(OVERLOAD_SHOWN_MILLIS);
        }
    }

    /** Looks again whether the finding still stands. */
    private void later(long millis) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS).execute(() -> {
            long since = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - overloadedAtNanos);
            if (since < OVERLOAD_SHOWN_MILLIS) {
                later(OVERLOAD_SHOWN_MILLIS - since);
            } else {
                shown.set(false);
                findings.clear(overloaded.code());
            }
        });
    }

    /** Has it signed beside the core, in order, and tells the core. */
    public void sign(Signing<I> wanted) {
        Pen held = Objects.requireNonNull(pen, "this layer signs nothing");
        signing.execute(() -> tellSurely(signed(wanted, held)));
    }

    /** A core waits for each outcome, so it hears of a failure that nobody thought of too. */
    private I signed(Signing<I> wanted, Pen held) {
        try {
            I outcome = wanted.signedBy(held.signer());
            findings.clear(held.unsigned().code());
            return outcome;
        } catch (SigningUnavailableException e) {
            LOG.debug("no signature now", e);
        } catch (RuntimeException e) {
            LOG.error("{} could not be signed", wanted.getClass().getSimpleName(), e);
        }
        findings.raise(held.unsigned());
        return wanted.unsigned();
    }

    /** Inputs that wait. */
    public int waiting() {
        return loop.waiting();
    }

    @Override
    public void close() {
        // First the core: it may still want something signed.
        loop.close();
        signing.shutdownNow();
    }

    /** The layer has too much to do; try again. */
    public static final class BusyException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BusyException() {
            super("the layer is overloaded; try again");
        }
    }
}
