package org.nonos.mesh.gateway.multiplex;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Frame;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Kind;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** One connection of a {@link Multiplexer}: what it has to send, and what has arrived for it. */
public final class MultiplexChannel {

    private static final int MAX_UNSENT_BYTES = 64 * 1024;
    private static final int MAX_UNREAD_FRAMES = 32;
    private static final byte[] EMPTY = {};

    final long id;
    private final int port;
    private final Consumer<MultiplexChannel> schedule;
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
    private final List<byte[]> unread = new ArrayList<>();
    /** OPEN or ACCEPT, until it is sent. */
    private @Nullable Frame opening;
    /** END or RESET, likewise. */
    private @Nullable Frame closing;

    private int unsentBytes;
    private boolean answered;
    private boolean declined;
    private boolean finished;
    private boolean ended;
    private boolean broken;

    MultiplexChannel(long id, int port, Consumer<MultiplexChannel> schedule) {
        this.id = id;
        this.port = port;
        this.schedule = schedule;
    }

    void open() {
        opening = new Frame(Kind.OPEN, id, new ByteWriter(Short.BYTES).u16(port).toArray());
        schedule.accept(this);
    }

    public void accept() {
        opening = new Frame(Kind.ACCEPT, id, EMPTY);
        schedule.accept(this);
    }

    /** The array is the channel's from then on. Callers wait for {@link #hasRoom}. */
    public void write(byte[] bytes) {
        if (!finished && !broken && bytes.length > 0) {
            unsent.add(ByteBuffer.wrap(bytes));
            unsentBytes += bytes.length;
            schedule.accept(this);
        }
    }

    /** Ends this direction after all that was written. */
    public void finish() {
        if (!finished && !broken) {
            finished = true;
            closeWith(Kind.END);
        }
    }

    /** Ends both directions, unless both have ended in order. */
    public void reset() {
        unread.clear();
        if (!broken && !(finished && ended)) {
            breakOff();
            closeWith(Kind.RESET);
        }
    }

    private void closeWith(Kind kind) {
        closing = new Frame(kind, id, EMPTY);
        schedule.accept(this);
    }

    void breakOff() {
        broken = true;
        closing = null;
        unsent.clear();
        unsentBytes = 0;
    }

    /** All that has arrived, which may be nothing. */
    public byte[] read() {
        ByteBuffer all = ByteBuffer.allocate(
                unread.stream().mapToInt(piece -> piece.length).sum());
        unread.forEach(all::put);
        unread.clear();
        return all.array();
    }

    void receive(Frame frame) {
        if (frame.kind() == Kind.RESET) {
            declined = !answered;
            breakOff();
            return;
        }
        answered = true;
        ended |= frame.kind() == Kind.END;
        if (frame.kind() == Kind.DATA && !ended && !broken) {
            unread.add(frame.body());
        }
    }

    boolean hasFrame() {
        return opening != null || closing != null || !unsent.isEmpty();
    }

    /** Only if {@link #hasFrame}. */
    Frame nextFrame(int maxBodyBytes) {
        Frame next;
        if (opening != null) {
            next = opening;
            opening = null;
        } else if (unsent.isEmpty()) {
            next = Objects.requireNonNull(closing);
            closing = null;
        } else {
            next = new Frame(
                    Kind.DATA,
                    id,
                    new byte[Math.min(maxBodyBytes, unsent.element().remaining())]);
            unsentBytes -= next.body().length;
            if (!unsent.element().get(next.body()).hasRemaining()) {
                unsent.remove();
            }
        }
        return next;
    }

    /** Whether nothing more will be sent or received. */
    public boolean isOver() {
        return closing == null && (broken || (finished && ended));
    }

    /** As the client named it in OPEN. */
    public int port() {
        return port;
    }

    public boolean hasRoom() {
        return unsentBytes < MAX_UNSENT_BYTES;
    }

    public boolean isReadable() {
        return ended || !unread.isEmpty();
    }

    /** While it is, the multiplexer is given no further record. */
    public boolean isFull() {
        return unread.size() >= MAX_UNREAD_FRAMES;
    }

    public boolean isAnswered() {
        return answered;
    }

    /** Whether the other end has answered with RESET alone. */
    public boolean isDeclined() {
        return declined;
    }

    public boolean isBroken() {
        return broken;
    }
}
