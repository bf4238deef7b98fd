package org.nonos.mesh.simulator.mesh;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.link.ShortCells;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/** One direction of a link between two nodes. What is sent arrives in order, and no more once the link is closed. */
final class SimulatedLink {

    /** What a frame costs besides its payload: header, TLS record, TCP and IP. */
    static final int OVERHEAD_BYTES = 80;

    /** A frame's header and its TLS record take this much. */
    private static final int FRAMING_BYTES = 28;

    private final SimulatedWire wire;
    private final SimulatedNode from;
    private final SimulatedNode to;
    private @Nullable SimulatedLink other;
    private long capBytesPerSecond;
    private @Nullable NarrowLine narrow;
    private int unsentBytes;
    private boolean full;
    private boolean dropsCells;

    /** Until what was sent last has left the sender's line. */
    private long queuedMicros;

    SimulatedLink(SimulatedNetwork network, VirtualTime time, SimulatedNode from, SimulatedNode to) {
        this.wire = new SimulatedWire(time, () -> queuedMicros + network.travelMicros(from, to));
        this.from = from;
        this.to = to;
    }

    void pair(SimulatedLink back) {
        other = back;
        back.other = this;
    }

    SimulatedNode from() {
        return from;
    }

    SimulatedNode to() {
        return to;
    }

    void frame(Layer layer, int message, byte[] payload) {
        send(payload.length, layer, message, () -> to.frameIn(from.id(), layer, message, payload));
    }

    /** From now on the sender's plane keeps its cells queued while earlier ones leave at this rate. */
    void cap(long bytesPerSecond) {
        capBytesPerSecond = bytesPerSecond;
    }

    /** From now on all that this link sends crosses that line. */
    void passThrough(NarrowLine line) {
        narrow = line;
    }

    void dropCells() {
        dropsCells = true;
    }

    boolean wantsCells() {
        return !full && maxCells() > 0;
    }

    int maxCells() {
        return narrow == null ? Integer.MAX_VALUE : narrow.roomCells(unsentBytes);
    }

    void cells(byte[][] cells) {
        int bytes = 0;
        for (byte[] cell : cells) {
            bytes += cell.length;
        }
        from.traffic().account().ifPresent(it -> it.cells(cells));
        if (narrow != null) {
            Arrays.stream(cells).forEach(this::trickle);
            return;
        }
        send(bytes, Layer.GATEWAY, 0, () -> to.cellsIn(from.id(), dropsCells ? new byte[0][] : cells));
        long busyMicros = Math.max(queuedMicros, capBytesPerSecond > 0 ? 1_000_000L * bytes / capBytesPerSecond : 0);
        if (busyMicros > 0) {
            full = true;
            from.after(busyMicros, () -> {
                full = false;
                from.program().plane().tell(new ForwardingInput.LinkWritable(to.id()));
            });
        }
    }

    /** A real link finds out from its socket that a cell has come slowly. The link's own cells travel in their short form. */
    private void trickle(byte[] cell) {
        boolean isShort = ShortCells.fits(cell);
        send(isShort ? ShortCells.BYTES : cell.length, Layer.GATEWAY, 0, () -> {
            if (!isShort && to.isAlive()) {
                to.program().plane().tell(new ForwardingInput.LinkTrickles(from.id()));
            }
            to.cellsIn(from.id(), new byte[][] {cell});
        });
    }

    private void passed(int bytes, Runnable arrival) {
        boolean wasFull = !wantsCells();
        unsentBytes -= bytes;
        wire.send(bytes, arrival);
        if (wasFull && wantsCells() && from.isAlive()) {
            from.program().plane().tell(new ForwardingInput.LinkTrickles(to.id()));
            from.program().plane().tell(new ForwardingInput.LinkWritable(to.id()));
        }
    }

    private void send(int bytes, Layer layer, int message, Runnable arrival) {
        if (wire.isOpen() && from.conduct().sends(layer, message)) {
            from.traffic().sent(layer, message, bytes + OVERHEAD_BYTES);
            if (narrow != null) {
                unsentBytes += bytes;
                narrow.send(this, bytes + FRAMING_BYTES, layer == Layer.GATEWAY, () -> passed(bytes, arrival));
                return;
            }
            queuedMicros = from.transmit(bytes + OVERHEAD_BYTES);
            wire.send(bytes + OVERHEAD_BYTES, arrival);
        }
    }

    /** Nothing passes any more, and each end notices only at its idle timeout. */
    void dieSilently() {
        SimulatedLink back = Objects.requireNonNull(other);
        for (SimulatedLink end : List.of(this, back)) {
            end.wire.cut();
            end.from.after(
                    1_000L * GatewayLimits.defaults().idleTimeoutMillis(), () -> end.close(LinkEnd.IDLE_TIMEOUT));
        }
    }

    /** Ends both directions; only this one if the link has died silently. */
    void close(LinkEnd reason) {
        boolean heard = wire.isOpen();
        wire.cut();
        if (from.isAlive() && equals(from.links().get(to.id()))) {
            from.linkDown(to.id(), reason);
        }
        if (heard) {
            Objects.requireNonNull(other).close(reason);
        }
    }
}
