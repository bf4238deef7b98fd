package org.nonos.mesh.rendezvous;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.simulation.SimulatedWire;

/** One end of a stream between two cores. It carries whole answers and frames, and a core must expect the one that comes. */
final class WiredStream {

    private final long number;
    private final SimulatedWire wire;
    private final Consumer<StreamEvent> core;
    private final Queue<StreamEffect> arrived = new ArrayDeque<>();
    private final Queue<StreamEffect> expected = new ArrayDeque<>();
    private WiredStream far = this;
    private @Nullable Consumer<StreamEffect> diverted;
    private boolean held = true;
    private boolean skipsAnswer;

    WiredStream(long number, SimulatedWire wire, Consumer<StreamEvent> core) {
        this.number = number;
        this.wire = wire;
        this.core = core;
    }

    long number() {
        return number;
    }

    void connect(WiredStream other) {
        far = other;
        other.far = this;
    }

    void carryOut(StreamEffect effect) {
        if (effect instanceof StreamEffect.ReceiveAnswer || effect instanceof StreamEffect.ReceiveFrame) {
            expected.add(effect);
            deliver();
        } else {
            held &= !(effect instanceof StreamEffect.Break || effect instanceof StreamEffect.Finish);
            wire.send(0, () -> far.arrive(effect));
        }
    }

    /** The request is on its way. */
    void assumeOk() {
        skipsAnswer = true;
        core.accept(new StreamEvent.Received(number, new byte[] {ServiceRequest.Answer.OK.wireByte()}));
    }

    /** Its circuit has gone. */
    void cut() {
        StreamEffect end = new StreamEffect.Break(number, EndReason.FAILED);
        arrive(end);
        far.arrive(end);
    }

    /** The core has given it away: from now on, what comes goes there. */
    void divert(Consumer<StreamEffect> to) {
        held = false;
        diverted = to;
        arrived.forEach(to);
    }

    /** Whether its core still has to end it. */
    boolean isHeld() {
        return held;
    }

    private void arrive(StreamEffect message) {
        if (skipsAnswer) {
            skipsAnswer = false;
        } else if (diverted == null) {
            arrived.add(message);
            deliver();
        } else {
            diverted.accept(message);
        }
    }

    private void deliver() {
        while (held && !arrived.isEmpty() && !expected.isEmpty()) {
            StreamEffect wanted = expected.remove();
            switch (arrived.remove()) {
                case StreamEffect.Send it
                when wanted instanceof StreamEffect.ReceiveAnswer ->
                    core.accept(new StreamEvent.Received(number, it.bytes()));
                case StreamEffect.SendFrame it
                when wanted instanceof StreamEffect.ReceiveFrame frame && it.bytes().length <= frame.maxBytes() ->
                    core.accept(new StreamEvent.Received(number, it.bytes()));
                default -> {
                    carryOut(new StreamEffect.Break(number, EndReason.FAILED));
                    core.accept(new StreamEvent.Broken(number, EndReason.FAILED, "the stream has ended"));
                }
            }
        }
    }
}
