package org.nonos.mesh.gateway.service.expose;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.gateway.multiplex.MultiplexChannel;
import org.nonos.mesh.gateway.multiplex.Multiplexer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.Carrier;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;

/** Runs a {@link Multiplexer} over a rendezvous on two virtual threads, and gives its channels out as streams. */
final class SharedRendezvous implements Multiplexer.Listener {

    /**
     * Says how long a rendezvous may be silent. Closing it resets the connections that the service has not greeted yet, because they cannot
     * move to another. A node that merely stalls must not cause that.
     *
     * @param retireAfter is the silence after which a channel's timeout sends new connections elsewhere
     * @param grace is the further silence after which the remaining channels end
     */
    record Silence(Duration retireAfter, Duration grace) {
        static final Silence DEFAULT = new Silence(Duration.ofSeconds(1), Duration.ofSeconds(15));
    }

    /** The service's side. Called under the lock: it must not block. */
    interface Acceptor {
        /** False sends the client to a new rendezvous. */
        boolean accept(int port, ByteStream stream);
    }

    private final ByteStream records;
    private final Optional<Acceptor> acceptor;
    private final IdleRendezvous idle;
    private final Silence silence;
    private final Multiplexer multiplexer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition sendable = lock.newCondition();
    private final Map<MultiplexChannel, ChannelStream> streams = new HashMap<>();
    private final Queue<ChannelStream> full = new ArrayDeque<>();
    private volatile long heardAtNanos = System.nanoTime();
    private boolean closed;
    private boolean retired;
    private boolean draining;
    private boolean inGrace;

    /**
     * @param records each read and each write is one record
     * @param acceptor empty for the client
     */
    SharedRendezvous(ByteStream records, Optional<Acceptor> acceptor, IdleRendezvous idle) {
        this(records, acceptor, idle, Silence.DEFAULT);
    }

    SharedRendezvous(ByteStream records, Optional<Acceptor> acceptor, IdleRendezvous idle, Silence silence) {
        this.silence = silence;
        this.records = records;
        this.acceptor = acceptor;
        this.idle = idle;
        this.multiplexer = new Multiplexer(acceptor.isEmpty(), this);
    }

    /** Returns the connection for which the rendezvous was made. */
    ByteStream start() {
        ByteStream first = add(multiplexer.first());
        run(this::send);
        run(this::receive);
        records.onDrain(() -> change(this::drain));
        return first;
    }

    private void drain() {
        draining = true;
        streams.values().forEach(ChannelStream::tellOfDrain);
        if (acceptor.isEmpty()) {
            sentAway();
        } else {
            multiplexer.sendAway();
        }
    }

    /** Blocks until the service has accepted. Empty if a new rendezvous is needed. */
    Optional<ByteStream> open(int port, long deadlineNanos) {
        ChannelStream stream = request(port).orElse(null);
        if (stream == null) {
            return Optional.empty();
        }
        try {
            return stream.when(stream.channel::isAnswered, deadlineNanos, () -> Optional.of(stream));
        } catch (StreamFailure e) {
            stream.fail(e.reason());
            return Optional.empty();
        }
    }

    /** Does not wait for the service. */
    Optional<ByteStream> openOptimistically(int port) {
        return request(port).map(stream -> stream);
    }

    private Optional<ChannelStream> request(int port) {
        return locked(() -> closed || retired || records.carrier().drains()
                ? Optional.empty()
                : multiplexer.open(port).map(this::add));
    }

    private ChannelStream add(MultiplexChannel channel) {
        idle.remove(this);
        return streams.computeIfAbsent(channel, ChannelStream::new);
    }

    @Override
    public void opened(MultiplexChannel channel) {
        ByteStream stream = add(channel);
        if (!retired && !records.carrier().drains() && acceptor.orElseThrow().accept(channel.port(), stream)) {
            channel.accept();
        } else {
            stream.fail(EndReason.FAILED);
        }
    }

    /** The client leaves once its last channel has ended, so that a relay which is about to stop need not wait. */
    @Override
    public void sentAway() {
        if (!retired) {
            retired = true;
            CoreStream.THREADS.execute(this::closeIfIdle);
        }
    }

    @Override
    public void changed(MultiplexChannel channel) {
        ChannelStream stream = streams.get(channel);
        if (stream == null) {
            return;
        }
        stream.changed.signalAll();
        if (channel.isFull() && !full.contains(stream)) {
            full.add(stream);
        }
        if (channel.isOver()) {
            forget(channel);
        }
    }

    private void forget(MultiplexChannel channel) {
        if (streams.remove(channel) != null && streams.isEmpty() && !closed) {
            idle.add(this);
            // Only the client knows that no request is on its way.
            if (retired && acceptor.isEmpty()) {
                CoreStream.THREADS.execute(this::closeIfIdle);
            }
        }
    }

    private interface Step {
        /** False after the last. */
        boolean next() throws StreamFailure;
    }

    private void run(Step step) {
        CoreStream.THREADS.execute(() -> {
            try {
                while (step.next()) {}
            } catch (StreamFailure e) {
                // The channels' users learn of it.
            } finally {
                close(EndReason.FAILED);
            }
        });
    }

    private boolean send() throws StreamFailure {
        byte[] text = locked(() -> {
            while (!closed && !multiplexer.hasRecord()) {
                sendable.awaitUninterruptibly();
            }
            return closed ? new byte[0] : multiplexer.nextRecord(System.nanoTime() / 1_000);
        });
        records.write(text, 0, text.length);
        return text.length > 0;
    }

    private boolean receive() throws StreamFailure {
        byte[] text = records.read(Long.MAX_VALUE);
        heardAtNanos = System.nanoTime();
        return locked(() -> {
            for (ChannelStream slow = full.poll(); slow != null; slow = full.poll()) {
                while (slow.channel.isFull() && !slow.channel.isOver()) {
                    slow.changed.awaitUninterruptibly();
                }
            }
            return !closed && multiplexer.receive(text, heardAtNanos / 1_000);
        });
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            unlock();
        }
    }

    private void change(Runnable work) {
        locked(() -> {
            work.run();
            return true;
        });
    }

    private void unlock() {
        if (closed || multiplexer.hasRecord()) {
            sendable.signal();
        }
        lock.unlock();
    }

    private void retire() {
        records.markSilent();
        long silentSinceNanos = heardAtNanos;
        change(() -> {
            retired = true;
            if (!inGrace) {
                inGrace = true;
                CompletableFuture.delayedExecutor(silence.grace().toNanos(), TimeUnit.NANOSECONDS, CoreStream.THREADS)
                        .execute(() -> endGrace(silentSinceNanos));
            }
        });
    }

    private void endGrace(long silentSinceNanos) {
        change(() -> inGrace = false);
        if (heardAtNanos == silentSinceNanos) {
            close(EndReason.TIMEOUT);
        }
    }

    void closeIfIdle() {
        if (locked(() -> closed |= streams.isEmpty())) {
            close(EndReason.FAILED);
        }
    }

    private void close(EndReason reason) {
        records.fail(reason);
        change(() -> {
            closed = true;
            multiplexer.breakOff();
            idle.remove(this);
        });
    }

    private final class ChannelStream implements ByteStream {
        private final MultiplexChannel channel;
        private final Condition changed = lock.newCondition();
        private Optional<Runnable> whenDraining = Optional.empty();

        ChannelStream(MultiplexChannel channel) {
            this.channel = channel;
        }

        <T> T when(BooleanSupplier ready, long deadlineNanos, Supplier<T> work) throws StreamFailure {
            lock.lock();
            try {
                while (!ready.getAsBoolean()) {
                    if (channel.isBroken()) {
                        throw new StreamFailure(
                                channel.isDeclined() ? EndReason.RESOURCE_LIMIT : EndReason.FAILED,
                                "the stream was aborted");
                    }
                    if (deadlineNanos == Long.MAX_VALUE) {
                        changed.await();
                    } else if (changed.awaitNanos(deadlineNanos - System.nanoTime()) <= 0 && !ready.getAsBoolean()) {
                        throw new StreamFailure(EndReason.TIMEOUT, "the service did not answer in time");
                    }
                }
                return work.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StreamFailure(EndReason.FAILED, "this node is stopping");
            } finally {
                unlock();
            }
        }

        @Override
        public Carrier carrier() {
            return records.carrier();
        }

        @Override
        public void onDrain(Runnable listener) {
            change(() -> {
                whenDraining = Optional.of(listener);
                tellOfDrain();
            });
        }

        void tellOfDrain() {
            whenDraining.filter(_ -> draining).ifPresent(CoreStream.THREADS::execute);
        }

        @Override
        public byte[] read(long deadlineNanos) throws StreamFailure {
            return when(channel::isReadable, deadlineNanos, () -> {
                changed.signalAll();
                return channel.read();
            });
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws StreamFailure {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            when(() -> channel.hasRoom() && !channel.isBroken(), Long.MAX_VALUE, () -> {
                channel.write(copy);
                return true;
            });
        }

        @Override
        public void finish() {
            change(channel::finish);
        }

        @Override
        public void fail(EndReason reason) {
            if (reason == EndReason.TIMEOUT
                    && System.nanoTime() - heardAtNanos >= silence.retireAfter().toNanos()) {
                retire();
            }
            change(() -> {
                channel.reset();
                // Not only once RESET is sent: the other end may keep the window shut.
                forget(channel);
                changed.signalAll();
            });
        }
    }
}
