package org.nonos.mesh.gateway.forwarding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.gateway.forwarding.Circuit.Relayed;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.onion.cell.RelayPayload;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitLimits;
import org.nonos.mesh.onion.circuit.CircuitTable;
import org.nonos.mesh.onion.circuit.LinkCircuits;
import org.nonos.mesh.onion.circuit.MemoryAccount;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;

/** What all sides of the forwarding plane share: its tables, where the effects of a step go, and how circuits end. */
final class Circuits {

    private static final int PROTOCOL_PENALTY = 10;
    private static final int TIMEOUT_GRAIN_MILLIS = 1_000;
    private static final int USE_REPORT_MILLIS = 5_000;

    /** No answer is awaited for longer because cells are ahead of it. In this time, less than 1 kB/s brings a circuit's first window. */
    private static final long MAX_QUEUED_MILLIS = 400_000;

    final GatewayLimits limits;
    final RandomGenerator random;
    final CellArena arena;
    final MemoryAccount memory = MemoryAccount.root();
    final MemoryAccount streamMemory = memory.child();
    final Map<NodeId, PlaneLink> links = new HashMap<>();
    final Map<Long, Origin> origins = new HashMap<>();
    /** Circuits for which routing has been asked for keys. */
    final Map<Long, Relayed> requests = new HashMap<>();

    final Set<Relayed> relayed = new LinkedHashSet<>();
    final Map<Long, CircuitStream> streams = new HashMap<>();
    /** Links for which there is something. */
    final List<PlaneLink> touched = new ArrayList<>();

    /** How many links do not rest. */
    int awakeLinks;

    final Alarm linkAlarm = new Alarm(1);
    /** Ticks look at circuits only when it rings: whoever gives a circuit a deadline sets it. */
    final Alarm circuitAlarm = new Alarm(TIMEOUT_GRAIN_MILLIS);
    /** For telling routing what this node's own circuits have carried. */
    final Alarm useAlarm = new Alarm(USE_REPORT_MILLIS);

    /** For telling trust of units that are too few to be told at once. */
    final Alarm fareAlarm = new Alarm(TIMEOUT_GRAIN_MILLIS);

    final PlaneCounts counts = new PlaneCounts();
    final SlowLineDetector line = new SlowLineDetector(this);
    private final CircuitTable<CircuitPort> table;
    /** Of the step under way. */
    private Effects<ForwardingEffect> out = effect -> {};

    /** For how long things last: of the clock that only goes forward, so one that is set ends and delays nothing. */
    long nowMillis;

    long nowMicros;
    /** For the number of the proof cycle only. */
    long wallMillis;

    Circuits(GatewayLimits limits, CellArena arena, RandomGenerator random) {
        this.limits = limits;
        this.arena = arena;
        this.random = random;
        this.table = new CircuitTable<>(
                new CircuitLimits(limits.maxCircuitsPerLink(), limits.maxCircuits(), limits.maxStreamsPerCircuit()),
                random);
    }

    void begin(Clocks clocks, Effects<ForwardingEffect> effects) {
        wallMillis = clocks.wallMillis();
        nowMicros = clocks.steadyMicros();
        nowMillis = clocks.steadyMillis();
        out = effects;
    }

    void emit(ForwardingEffect effect) {
        out.add(effect);
    }

    /** Tells routing of this circuit's figures if they have changed. */
    void reportUse(Origin origin) {
        OriginFare fare = origin.fare;
        ForwardingEffect.CircuitUse use = new ForwardingEffect.CircuitUse(
                origin.handle,
                origin.bytesIn,
                origin.bytesOut,
                origin.streams.size(),
                fare == null ? 0 : fare.paidHops(),
                fare == null ? 0 : fare.spentUnits);
        if (!use.equals(origin.reported)) {
            origin.reported = use;
            emit(use);
        }
    }

    LinkCircuits<CircuitPort> openLink(boolean weOpened, byte[] secret) {
        return table.openLink(weOpened, secret);
    }

    /** Frees the circuit's place on the link and what waits there; false when it had none. */
    boolean removePort(CircuitPort port) {
        port.link.queue.drop(port);
        return port.slot != null && port.link.circuits.remove(port.slot);
    }

    // Time

    void wake(PlaneLink link) {
        awakeLinks += link.awake ? 0 : 1;
        link.awake = true;
        linkAlarm.at(nowMillis);
    }

    void rest(PlaneLink link) {
        awakeLinks -= link.awake ? 1 : 0;
        link.awake = false;
    }

    /** A hop was asked for at that time, and may not answer. */
    void awaitHop(long askedAtMillis) {
        circuitAlarm.after(askedAtMillis + limits.extendTimeoutMillis());
    }

    /**
     * Returns whether an answer is overdue. It is not while it may be queued behind other cells: those that still arrive
     * on its circuit, or those of a slow line.
     */
    boolean isOverdue(Origin origin, long askedAtMillis, long timeoutMillis) {
        long waitedMillis = nowMillis - askedAtMillis;
        boolean queued = waitedMillis < MAX_QUEUED_MILLIS
                && (line.isSlow() || nowMillis - origin.heardAtMillis <= timeoutMillis);
        if (waitedMillis > timeoutMillis && !queued) {
            return true;
        }
        circuitAlarm.after(Math.max(nowMillis, askedAtMillis + timeoutMillis));
        return false;
    }

    // What goes out

    /** A cell of a circuit, whose buffer is the queue's from now on. */
    void send(CircuitPort port, byte[] cell) {
        sendUnpaid(port, cell);
        PortFare fare = port.fare;
        if (fare != null && !port.circuit.closed) {
            fare.sent();
            fareAlarm.after(nowMillis);
        }
    }

    /** Likewise, for one that costs nothing whatever the circuit pays. */
    void sendUnpaid(CircuitPort port, byte[] cell) {
        if (port.circuit.closed || port.slot == null) {
            arena.give(cell);
            return;
        }
        if (!port.link.queue.add(port, cell, nowMillis)) {
            arena.give(cell);
            refused("circuit-queue-full");
            close(port.circuit, DestroyReason.RESOURCE_LIMIT, CircuitEnd.QUEUE_FULL, null);
            return;
        }
        counts.carried(port.circuit);
        touch(port.link);
        if (!port.link.awake) {
            wake(port.link);
        }
        if (port.role == CircuitPort.Role.ORIGIN) {
            useAlarm.after(nowMillis);
        }
    }

    /** A cell of the link itself, or one that ends a circuit. */
    void control(PlaneLink link, byte[] cell) {
        if (link.queue.control(cell)) {
            touch(link);
        } else {
            refused("link-queue-full");
        }
    }

    void touch(PlaneLink link) {
        if (!link.touched) {
            link.touched = true;
            touched.add(link);
        }
    }

    void sendTo(Circuit circuit, RelayMessage message) {
        send(circuit.streamPort(), sealed(circuit, CellCommand.RELAY, message));
    }

    byte[] sealed(Circuit circuit, CellCommand command, RelayMessage message) {
        byte[] cell = blank(command);
        RelayPayload.write(cell, message);
        circuit.seal(command, cell);
        circuit.bytesOut += Cell.CELL_BYTES;
        return cell;
    }

    /** A buffer with a head; the id comes when it goes. */
    byte[] blank(CellCommand command) {
        byte[] cell = arena.take();
        Cell.writeHead(cell, 0, command);
        return cell;
    }

    private void sendDestroy(CircuitPort port, DestroyReason reason) {
        control(port.link, ControlBody.destroyCell(port.id(), reason));
    }

    void blame(NodeId peer, String reason) {
        refused(reason);
        emit(new ForwardingEffect.Penalise(peer, reason, PROTOCOL_PENALTY));
    }

    void refused(String reason) {
        emit(new ForwardingEffect.Refused(reason));
    }

    // Ends

    /** The far end said what it must not say. */
    void protocol(Circuit circuit) {
        refused("relay-unexpected");
        close(circuit, DestroyReason.PROTOCOL, CircuitEnd.PROTOCOL, null);
    }

    /** @param goneLink a link that needs no DESTROY, because it is down or sent one itself */
    void close(Circuit circuit, DestroyReason reason, CircuitEnd end, @Nullable NodeId goneLink) {
        switch (circuit) {
            case Origin origin -> closeOrigin(origin, reason, end);
            case Relayed through -> closeRelayed(through, reason, goneLink);
        }
    }

    void closeOrigin(Origin origin, DestroyReason reason, CircuitEnd end) {
        closeOrigin(origin, reason, end, end.code());
    }

    /** @param word says why to those whose streams end */
    void closeOrigin(Origin origin, DestroyReason reason, CircuitEnd end, String word) {
        if (origin.closed) {
            return;
        }
        origin.closed = true;
        origins.remove(origin.handle);
        for (ForwardingInput.OpenStream open : origin.early) {
            emit(new ForwardingEffect.StreamEnded(open.stream(), EndReason.FAILED, "the circuit is gone"));
        }
        origin.early.clear();
        endPort(origin.streamPort(), reason, null);
        // Routing hears first, so that it knows why the circuit ended when the streams' users ask for another.
        emit(new ForwardingEffect.CircuitClosed(
                origin.handle, end, origin.drains() ? origin.stoppingHop : origin.layers.hops()));
        endStreams(origin, "the circuit closed: " + word);
    }

    void closeRelayed(Relayed circuit, DestroyReason reason, @Nullable NodeId goneLink) {
        if (circuit.closed) {
            return;
        }
        circuit.closed = true;
        relayed.remove(circuit);
        endPort(circuit.streamPort(), reason, goneLink);
        CircuitPort next = circuit.next;
        if (next != null) {
            endPort(next, reason, goneLink);
        }
        endStreams(circuit, "the circuit closed");
    }

    /** Frees a port and tells the other end of its link. */
    void endPort(CircuitPort port, DestroyReason reason, @Nullable NodeId goneLink) {
        if (removePort(port) && !port.link.peer.equals(goneLink)) {
            sendDestroy(port, reason);
        }
    }

    private void endStreams(Circuit circuit, String detail) {
        for (CircuitStream stream : List.copyOf(circuit.streams.values())) {
            emit(new ForwardingEffect.StreamEnded(stream.ref, EndReason.FAILED, detail));
            forget(stream);
        }
    }

    void forget(CircuitStream stream) {
        stream.circuit.streams.remove(stream.number);
        stream.circuit.sendable.remove(stream);
        stream.toSend.clear();
        stream.sending.releaseAll();
        stream.reading.releaseAll();
        streams.remove(stream.ref);
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
