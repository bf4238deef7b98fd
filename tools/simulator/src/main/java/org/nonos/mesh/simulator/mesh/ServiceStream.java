package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamEffect;
import org.nonos.mesh.rendezvous.StreamEvent;

/** A stream of a hidden services' core. Each answer and each frame is one message. */
final class ServiceStream implements SimulatedStream.Listener {

    private final long number;
    private final Consumer<StreamEvent> core;
    private final Queue<byte[]> unsent = new ArrayDeque<>();
    private final Queue<byte[]> arrived = new ArrayDeque<>();
    private final List<Runnable> whenOver = new ArrayList<>();
    private @Nullable SimulatedStream stream;
    private @Nullable Consumer<byte[]> diverted;
    private @Nullable String end;
    private @Nullable ServiceStream localEnd;
    private boolean expecting;
    private boolean skipsAnswer;
    private boolean timedOut;

    ServiceStream(long number, Consumer<StreamEvent> core) {
        this.number = number;
        this.core = core;
    }

    void attach(SimulatedStream open) {
        stream = open;
        unsent.forEach(open::send);
        unsent.clear();
        assumeOk();
    }

    /** To another core of the same node, without a circuit. */
    void attachLocally(ServiceStream other) {
        localEnd = other;
        other.localEnd = this;
        unsent.forEach(other::message);
        unsent.clear();
        assumeOk();
    }

    private void assumeOk() {
        if (skipsAnswer && (stream != null || localEnd != null)) {
            arrived.add(new byte[] {ServiceRequest.Answer.OK.wireByte()});
        }
        deliver();
    }

    void carryOut(StreamEffect effect) {
        switch (effect) {
            case StreamEffect.Send it -> send(it.bytes());
            case StreamEffect.SendFrame it -> send(it.bytes());
            case StreamEffect.ReceiveAnswer _, StreamEffect.ReceiveFrame _ -> {
                expecting = true;
                deliver();
            }
            case StreamEffect.AssumeOk _ -> {
                expecting = true;
                skipsAnswer = true;
                assumeOk();
            }
            case StreamEffect.Finish _ -> finish();
            case StreamEffect.Break it -> {
                timedOut |= it.reason() == EndReason.TIMEOUT;
                expecting = false;
                if (stream != null) {
                    stream.end(it.reason());
                }
                if (localEnd != null) {
                    localEnd.ended("broken off");
                }
                ended("broken off");
            }
        }
    }

    void send(byte[] message) {
        if (localEnd != null) {
            localEnd.message(message);
        } else if (stream == null) {
            unsent.add(message);
        } else {
            stream.send(message);
        }
    }

    void finish() {
        if (localEnd != null) {
            localEnd.ended("finished");
        }
        if (stream != null) {
            stream.finish();
        }
    }

    /** The core has given it away. */
    void divert(Consumer<byte[]> to, Runnable over) {
        diverted = to;
        deliver();
        whenOver(over);
    }

    boolean hasTimedOut() {
        return timedOut;
    }

    void whenOver(Runnable action) {
        if (end == null) {
            whenOver.add(action);
        } else {
            action.run();
        }
    }

    @Override
    public void message(byte[] message) {
        if (!skipsAnswer) {
            arrived.add(message);
        }
        skipsAnswer = false;
        deliver();
    }

    @Override
    public void ended(String reason) {
        if (end == null) {
            end = reason;
            deliver();
            whenOver.forEach(Runnable::run);
        }
    }

    /** As in the gateway, a core hears of the end only when it reads. */
    private void deliver() {
        while (diverted != null && !arrived.isEmpty()) {
            diverted.accept(arrived.remove());
        }
        if (expecting && !arrived.isEmpty()) {
            expecting = false;
            core.accept(new StreamEvent.Received(number, arrived.remove()));
        } else if (expecting && end != null) {
            expecting = false;
            core.accept(new StreamEvent.Broken(number, EndReason.FAILED, end));
        }
    }
}
