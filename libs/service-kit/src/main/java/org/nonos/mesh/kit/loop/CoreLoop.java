package org.nonos.mesh.kit.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.core.Addition;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Core;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.text.Plurals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one core in real time.
 *
 * <p>Inputs wait in a bounded queue. The loop takes what is there, up to {@value #BATCH}, steps the core with each, commits
 * everything the batch wants durable in one transaction, and only then carries out the effects in order. While the
 * store refuses (a full disk, say) the loop holds all effects back and tries again each second, so nothing is
 * acknowledged that is not on the disk. Meanwhile it steps each {@link Question} and carries out what is {@link Answered};
 * whoever asks may see a change that is not durable yet.
 */
public final class CoreLoop<I, E> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CoreLoop.class);
    private static final int BATCH = 64;
    private static final long STORE_RETRY_MILLIS = 1_000;

    /** Effects that questions came to while the store refuses; beyond it, questions wait too. */
    private static final int MAX_POSTPONED = 10_000;

    private final String name;
    private final LayerCore<I, E> core;
    private final LongSupplier clock;
    private final EffectHandler<E> handler;
    private final @Nullable Store store;
    private final Findings findings;
    private final BlockingQueue<Traced<I>> queue;
    private final BlockingQueue<I> questions;
    private final ScheduledExecutorService timer;
    private final Thread thread;
    private final List<Traced<E>> postponed = new ArrayList<>();
    private final Ticks<I> ticks = new Ticks<>();
    private volatile boolean heldUp;
    private volatile @Nullable StoreException refusal;
    private volatile boolean running = true;

    /**
     * @param name for threads and log lines, for example "trust"
     * @param store where {@link EffectHandler#writesOf} go; null when the core persists nothing
     * @param queueLimit inputs that may wait; more are refused
     */
    public CoreLoop(
            String name,
            Core<I, E> core,
            LongSupplier clock,
            EffectHandler<E> handler,
            @Nullable Store store,
            Findings findings,
            int queueLimit) {
        this.name = name;
        this.core = core instanceof LayerCore<I, E> layer
                ? layer
                : (input, clocks, out) -> out.addAll(core.step(input, clocks.wallMillis()));
        this.clock = clock;
        this.handler = handler;
        this.store = store;
        this.findings = findings;
        this.queue = new ArrayBlockingQueue<>(queueLimit);
        this.questions = new ArrayBlockingQueue<>(queueLimit);
        this.timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("mesh-" + name + "-timer").daemon(true).factory());
        this.thread =
                Thread.ofPlatform().name("mesh-" + name + "-core").daemon(true).unstarted(this::run);
    }

    public CoreLoop<I, E> start() {
        showDamage();
        thread.start();
        return this;
    }

    /** False when the queue is full: the input is dropped, and the caller counts it. For what peers send. */
    public boolean offer(I input) {
        return running && (asked(input) || queue.offer(Traced.now(input)));
    }

    /** A question that is asked while the store refuses does not wait behind what must. */
    private boolean asked(I input) {
        if (!heldUp || !(input instanceof Question) || !questions.offer(input)) {
            return false;
        }
        // The loop may have gone on in between, and then looks there no more.
        return heldUp || !questions.remove(input);
    }

    /** Waits up to {@code waitMillis} for room. For what this node itself asks. */
    public boolean offer(I input, long waitMillis) {
        try {
            return running && (asked(input) || queue.offer(Traced.now(input), waitMillis, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Offers the input after a delay; tries again shortly when the queue is full then, so ticks are never lost. */
    public void schedule(I input, long delayMillis) {
        if (running) {
            timer.schedule(
                    () -> {
                        if (running && !queue.offer(Traced.now(input))) {
                            schedule(input, 50);
                        }
                    },
                    Math.max(0, delayMillis),
                    TimeUnit.MILLISECONDS);
        }
    }

    /** Offers the input now and after every period, whatever came of it before; left out where the queue is full. */
    public void repeat(I input, long periodMillis) {
        if (input instanceof Question) {
            // A question is also answered while the loop waits for its store.
            timer.scheduleWithFixedDelay(() -> offer(input), 0, periodMillis, TimeUnit.MILLISECONDS);
        } else {
            ticks.add(input, periodMillis, System.nanoTime());
            offer(input);
        }
    }

    /** Returns why the store has no room for this input, which must then not be offered. */
    Optional<StoreException> lacksRoomFor(I input) {
        return input instanceof Addition && store != null && store.budget() == DiskBudget.FULL
                ? Optional.of(new StoreException(
                        "cannot store this: " + StoreTrouble.FULL.sentence(), StoreTrouble.FULL, null))
                : Optional.empty();
    }

    /** Takes back an input that still waits because the store refuses, and returns that refusal. The core will never see such an input. */
    Optional<StoreException> withdraw(I input) {
        return Optional.ofNullable(refusal).filter(_ -> queue.removeIf(waiting -> input.equals(waiting.value())));
    }

    public int waiting() {
        return queue.size();
    }

    private void run() {
        try {
            takeAll();
        } catch (Error e) {
            LOG.error("{}: the core has ended", name, e);
            findings.raise(Finding.critical(
                    code("CORE-ENDED"),
                    "The " + name + " layer has stopped because of a JVM error: " + e,
                    "Restart the service, and please report this with the log lines around it."));
            throw new EndedError(name, e);
        }
    }

    /** A core has ended, and with it the use of its process: whoever started it sees that by the process's end. */
    public static final class EndedError extends Error {
        private static final long serialVersionUID = 1L;

        EndedError(String name, Error cause) {
            super("the " + name + " layer has ended", cause);
        }
    }

    private void takeAll() {
        List<Traced<I>> inputs = new ArrayList<>(BATCH);
        List<Traced<E>> effects = new ArrayList<>();
        while (running) {
            try {
                inputs.clear();
                effects.clear();
                effects.addAll(postponed);
                postponed.clear();
                if (effects.isEmpty()) {
                    Optional.ofNullable(queue.poll(ticks.nanosUntilNext(System.nanoTime()), TimeUnit.NANOSECONDS))
                            .ifPresent(inputs::add);
                }
                queue.drainTo(inputs, BATCH - inputs.size());
                ticks.takeDue(System.nanoTime(), this::offer);
                for (Traced<I> input : inputs) {
                    input.handle(it -> stepSafely(it, effects));
                }
                if (commit(writesOf(effects), needsSync(effects))) {
                    effects.forEach(effect -> effect.handle(this::carryOutSafely));
                    flushSafely();
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.error("{}: the results of {} were discarded", name, Plurals.count(inputs.size(), "input"), e);
                findings.raise(Finding.critical(
                        code("CORE-FAILED"),
                        "The " + name
                                + " layer could not save some changes because of an internal error, and discarded them.",
                        "The node keeps running. Please report this error with the log lines around it."));
            }
        }
    }

    /** All that the input comes to, or nothing. */
    private void stepSafely(I input, List<Traced<E>> effects) {
        int before = effects.size();
        try {
            core.step(input, new Clocks(clock.getAsLong(), steadyMicros()), effect -> effects.add(Traced.now(effect)));
        } catch (RuntimeException e) {
            String kind = input.getClass().getSimpleName();
            LOG.error("{}: input {} failed in the core; it is dropped", name, kind, e);
            findings.raise(Finding.critical(
                    code("CORE-FAILED"),
                    "The " + name + " layer had an internal error while processing an input of kind " + kind
                            + ", and dropped that input.",
                    "The node keeps running. Please report this error with the log lines around it."));
            effects.subList(before, effects.size()).clear();
        }
    }

    private static long steadyMicros() {
        return TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
    }

    private void carryOutSafely(E effect) {
        try {
            handler.carryOut(effect);
        } catch (RuntimeException e) {
            LOG.warn("{}: effect {} failed", name, effect.getClass().getSimpleName(), e);
        }
    }

    private void flushSafely() {
        try {
            handler.flush();
        } catch (RuntimeException e) {
            LOG.warn("{}: effects that go together failed", name, e);
        }
    }

    /** Of a finding of this layer. */
    private String code(String what) {
        return name.toUpperCase(Locale.ROOT) + "-" + what;
    }

    private List<Write> writesOf(List<Traced<E>> effects) {
        List<Write> writes = new ArrayList<>();
        for (Traced<E> effect : effects) {
            writes.addAll(handler.writesOf(effect.value()));
        }
        return writes;
    }

    private boolean needsSync(List<Traced<E>> effects) {
        for (Traced<E> effect : effects) {
            if (!(effect.value() instanceof Durable durable && durable.mayBeLost())
                    && !handler.writesOf(effect.value()).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns once the writes are durable; false when the loop ends before. */
    private boolean commit(List<Write> writes, boolean synced) throws InterruptedException {
        if (writes.isEmpty()) {
            return true;
        }
        Store durable = store;
        if (durable == null) {
            throw new IllegalStateException(name + " persists, but has no store");
        }
        boolean written = isWritten(durable, writes, synced);
        while (!written && running) {
            heldUp = true;
            answerFor(STORE_RETRY_MILLIS);
            written = isWritten(durable, writes, synced);
        }
        if (heldUp) {
            heldUp = false;
            answerFor(0);
        }
        return written;
    }

    private boolean isWritten(Store durable, List<Write> writes, boolean synced) {
        String code = code("STORE-UNAVAILABLE");
        try {
            if (synced) {
                durable.commit(withinBudget(durable, writes));
            } else {
                durable.commitUnsynced(withinBudget(durable, writes));
            }
            refusal = null;
            if (heldUp) {
                LOG.info("{}: the store can be written again, so the layer continues", name);
            }
            findings.clear(code);
            showDamage();
            return true;
        } catch (StoreException e) {
            refusal = e;
            if (!heldUp) {
                LOG.error("{}: {}; the layer holds its answers back until that works", name, e.getMessage());
            }
            findings.raise(Finding.critical(
                    code,
                    "The " + name + " layer cannot write to its store: " + e.getMessage() + ".",
                    e.trouble().remedy()));
            return false;
        }
    }

    private List<Write> withinBudget(Store durable, List<Write> writes) {
        Set<String> ofPeers = handler.tablesOfPeers();
        if (ofPeers.isEmpty() || durable.budget() == DiskBudget.AMPLE) {
            return writes;
        }
        return writes.stream()
                .filter(write -> !ofPeers.contains(write.table())
                        || durable.get(write.table(), write.key()).isPresent())
                .toList();
    }

    /** Answers questions for so long; with 0, those that wait. */
    private void answerFor(long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            if (postponed.size() > MAX_POSTPONED) {
                Thread.sleep(millis);
                return;
            }
            I asked = questions.poll(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            if (asked == null) {
                return;
            }
            List<Traced<E>> effects = new ArrayList<>();
            stepSafely(asked, effects);
            for (Traced<E> effect : effects) {
                if (effect.value() instanceof Answered<?>) {
                    carryOutSafely(effect.value());
                } else {
                    postponed.add(effect);
                }
            }
        }
    }

    private void showDamage() {
        if (store != null) {
            store.lastDamage()
                    .ifPresent(it -> it.show(findings, code("STORE-MENDED"), "The " + name + " layer's store"));
        }
    }

    @Override
    public void close() {
        running = false;
        timer.shutdownNow();
        thread.interrupt();
        try {
            thread.join(2_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
