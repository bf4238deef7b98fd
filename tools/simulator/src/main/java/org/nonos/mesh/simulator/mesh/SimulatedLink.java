package org.nonos.mesh.simulator.mesh;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/** One direction of a link between two nodes. What is sent arrives in order, and no more once the link is closed. */
final class SimulatedLink {

    /** What a frame costs besides its payload: header, TLS record, TCP and IP. */
    static final int OVERHEAD_BYTES = 80;

    private final SimulatedWire wire;
    private final SimulatedNode from;
    private final SimulatedNode to;
    private @Nullable SimulatedLink other;
    private long capBytesPerSecond;
    private boolean full;

    SimulatedLink(SimulatedNetwork network, VirtualTime time, SimulatedNode from, SimulatedNode to) {
        this.wire = new SimulatedWire(time, () -> network.travelMicros(from, to));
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

    boolean wantsCells() {
        return !full;
    }

    void cells(byte[][] cells) {
        int bytes = 0;
        for (byte[] cell : cells) {
            bytes += cell.length;
        }
        send(bytes, Layer.GATEWAY, 0, () -> to.cellsIn(from.id(), cells));
        if (capBytesPerSecond > 0) {
            full = true;
            from.after(1_000_000L * bytes / capBytesPerSecond, () -> {
                full = false;
                from.program().plane().tell(new ForwardingInput.LinkWritable(to.id()));
            });
        }
    }

    private void send(int bytes, Layer layer, int message, Runnable arrival) {
        if (wire.isOpen() && from.conduct().sends(layer, message)) {
            from.traffic().sent(layer, message, bytes + OVERHEAD_BYTES);
            wire.send(bytes + OVERHEAD_BYTES, arrival);
        }
    }

    /** Ends both directions. */
    void close(LinkEnd reason) {
        if (wire.isOpen()) {
            wire.cut();

            if (from.isAlive()) {
                from.linkDown(to.id(), reason);
            }
            Objects.requireNonNull(other).close(reason);
        }
    }
}
