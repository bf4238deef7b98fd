package org.nonos.mesh.gateway.forwarding;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.onion.cell.RelayPayload;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.LinkSlot;
import org.nonos.mesh.onion.relay.OriginLayers;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** Circuits that start here: routing says how they grow and when they end. */
final class OriginSide {

    private final Circuits circuits;
    private final CircuitStreams streams;
    private final HopCycles hopCycles;
    private final OriginFares fares;
    private final RelayCryptography cryptography;

    OriginSide(
            Circuits circuits,
            CircuitStreams streams,
            HopCycles hopCycles,
            OriginFares fares,
            RelayCryptography cryptography) {
        this.fares = fares;
        this.circuits = circuits;
        this.streams = streams;
        this.hopCycles = hopCycles;
        this.cryptography = cryptography;
    }

    // What routing asks

    void create(ForwardingInput.CreateOrigin create) {
        PlaneLink link = circuits.links.get(create.firstHop());
        if (link == null || circuits.origins.containsKey(create.handle())) {
            failed(create.handle(), link == null ? CircuitEnd.NOT_LINKED : CircuitEnd.HANDLE_IN_USE);
            return;
        }
        if (create.handshake().length > ControlBody.MAX_HANDSHAKE_BYTES) {
            failed(create.handle(), CircuitEnd.HANDSHAKE_TOO_LONG);
            return;
        }
        Origin origin =
                new Origin(create.handle(), cryptography.origin(), circuits.streamMemory.child(), circuits.nowMillis);
        CircuitPort first = new CircuitPort(link, origin, CircuitPort.Role.ORIGIN);
        Optional<LinkSlot<CircuitPort>> slot = link.circuits.allocate(first);
        if (slot.isEmpty()) {
            failed(create.handle(), CircuitEnd.CIRCUITS_FULL);
            return;
        }
        first.slot = slot.get();
        origin.begin(first);
        circuits.origins.put(create.handle(), origin);
        circuits.awaitHop(origin.askedAtMillis);
        circuits.send(first, ControlBody.createCell(0, slot.get().index(), create.handshake()));
    }

    private void failed(long handle, CircuitEnd end) {
        circuits.emit(new ForwardingEffect.CircuitClosed(handle, end, 0));
    }

    void extend(ForwardingInput.ExtendOrigin extend) {
        if (extend.handshake().length > RelayMessage.MAX_DATA_BYTES - 32) {
            cannotExtend(extend.handle());
        } else {
            askLastHop(extend.handle(), new RelayMessage.Extend(extend.nextHop(), extend.handshake()));
        }
    }

    private void cannotExtend(long handle) {
        Origin origin = circuits.origins.get(handle);
        circuits.emit(new ForwardingEffect.CircuitClosed(
                handle, CircuitEnd.CANNOT_EXTEND, origin == null ? 0 : origin.layers.hops()));
    }

    /** An EXTEND or a DIAL. */
    void askLastHop(long handle, RelayMessage message) {
        Origin origin = circuits.origins.get(handle);
        if (origin == null || origin.layers.hops() == 0 || origin.awaitsAnswer) {
            cannotExtend(handle);
            return;
        }
        if (++origin.earlyCells > CellCommand.MAX_EARLY_CELLS) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.TOO_MANY_HOPS);
            return;
        }
        origin.awaitsAnswer = true;
        origin.askedAtMillis = circuits.nowMillis;
        circuits.awaitHop(origin.askedAtMillis);
        circuits.send(origin.streamPort(), circuits.sealed(origin, CellCommand.RELAY_EARLY, message));
    }

    void installHop(long handle, byte[] keyMaterial) {
        Origin origin = circuits.origins.get(handle);
        if (origin == null) {
            return;
        }
        HopKeys keys = HopKeys.of(cryptography, keyMaterial);
        if (keys == null || origin.awaitsAnswer) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.BAD_KEY_MATERIAL);
            return;
        }
        origin.layers.addHop(keys.seed());
        origin.hops.add(new OriginHop(keys.ratchet()));
    }

    void ready(ForwardingInput.OriginReady ready) {
        Origin origin = circuits.origins.get(ready.handle());
        if (origin != null && origin.layers.hops() > 0) {
            origin.ready = true;
            hopCycles.plan(origin);
            fares.order(origin, ready.fare());
            origin.path = List.copyOf(ready.path());
            circuits.emit(new ForwardingEffect.CircuitReady(ready.handle(), ready.destination(), origin.path));
            List<ForwardingInput.OpenStream> early = List.copyOf(origin.early);
            origin.early.clear();
            early.forEach(streams::open);
        }
    }

    void destroy(long handle, String reason) {
        Origin origin = circuits.origins.get(handle);
        if (origin != null) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.ASKED, reason);
        }
    }

    void routingGone() {
        for (Origin origin : List.copyOf(circuits.origins.values())) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.ROUTING_RESTARTED);
        }
    }

    // What the hops say

    /** The first hop's answer; false when nobody had asked for it. */
    boolean created(Origin origin, byte[] reply) {
        if (!origin.awaitsAnswer || origin.layers.hops() != 0) {
            return false;
        }
        origin.heard(circuits.nowMillis);
        answered(origin, new ForwardingEffect.OriginCreated(origin.handle, reply));
        return true;
    }

    /** Never passed on, so always false. */
    boolean arrived(NodeId peer, Origin origin, CellCommand command, byte[] cell) {
        int hops = origin.layers.hops();
        if (hops == 0 || command != CellCommand.RELAY) {
            circuits.blame(peer, "relay-unexpected");
            circuits.closeOrigin(origin, DestroyReason.PROTOCOL, CircuitEnd.PROTOCOL);
            return false;
        }
        origin.bytesIn += cell.length;
        origin.heard(circuits.nowMillis);
        circuits.useAlarm.after(circuits.nowMillis);
        int hop = origin.layers.open(command, cell);
        if (hop == OriginLayers.NOT_RECOGNISED) {
            circuits.refused("cell-not-recognised");
            circuits.closeOrigin(origin, DestroyReason.PROTOCOL, CircuitEnd.CELL_NOT_RECOGNISED);
            return false;
        }
        switch (RelayPayload.read(cell)) {
            case Decoded.Refused<List<RelayMessage>>(String code, String ignored) -> {
                circuits.refused(code);
                circuits.closeOrigin(origin, DestroyReason.PROTOCOL, CircuitEnd.PROTOCOL);
            }
            case Decoded.Ok<List<RelayMessage>>(List<RelayMessage> messages) -> {
                for (RelayMessage message : messages) {
                    if (!origin.closed) {
                        message(origin, hop, message);
                    }
                }
            }
        }
        return false;
    }

    private void message(Origin origin, int hop, RelayMessage message) {
        switch (message) {
            case RelayMessage.Cycled cycled -> hopCycles.answered(origin, hop, cycled);
            case RelayMessage.Renewed(byte[] reply) -> hopCycles.renewed(origin, hop, reply);
            case RelayMessage.Fared fared -> fares.confirmed(origin, hop, fared);
            case RelayMessage.Drain() -> drain(origin, hop);
            // Beyond its keys, its fare and its stop, only the last hop has anything to say to us.
            case RelayMessage ignored when hop != origin.layers.hops() - 1 -> circuits.protocol(origin);
            case RelayMessage.Connected(int number) -> streams.connected(origin, number);
            case RelayMessage.Extended(byte[] reply) ->
                answered(origin, new ForwardingEffect.OriginExtended(origin.handle, reply));
            case RelayMessage.Dialled(byte[] record) ->
                answered(origin, new ForwardingEffect.OriginDialled(origin.handle, record));
            case RelayMessage.ExtendFailed(DestroyReason reason)
            when origin.awaitsAnswer ->
                circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.extendFailed(reason));
            case RelayMessage.Data data -> {
                circuits.line.data(origin, data.data().length == RelayMessage.MAX_DATA_BYTES);
                streams.data(origin, data);
            }
            case RelayMessage.End end -> streams.ended(origin, end);
            case RelayMessage.Xoff(int number) -> streams.stopped(origin, number, true);
            case RelayMessage.Xon(int number) -> streams.stopped(origin, number, false);
            case RelayMessage.Sendme(byte[] tag) -> streams.acknowledged(origin, tag);
            default -> circuits.protocol(origin);
        }
    }

    private void drain(Origin origin, int hop) {
        OriginHop stopping = origin.hops.get(hop);
        if (stopping.stops) {
            circuits.protocol(origin);
            return;
        }
        stopping.stops = true;
        circuits.emit(new ForwardingEffect.CircuitDraining(origin.handle, hop));
        if (!origin.drains()) {
            origin.stoppingHop = hop;
            origin.streams.values().forEach(stream -> circuits.emit(new ForwardingEffect.StreamDraining(stream.ref)));
            closeOnceUnused(origin);
        }
    }

    /** The stopping hop waits for this. */
    private void closeOnceUnused(Origin origin) {
        if (origin.streams.isEmpty() && origin.streamPort().waiting() == 0) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.DESTROYED_SHUTTING_DOWN);
        } else {
            circuits.circuitAlarm.after(circuits.nowMillis);
        }
    }

    private void answered(Origin origin, ForwardingEffect answer) {
        if (origin.awaitsAnswer) {
            origin.awaitsAnswer = false;
            origin.roundTripMillis = circuits.nowMillis - origin.askedAtMillis;
            circuits.line.hopAnswered(origin.roundTripMillis);
            circuits.emit(answer);
        } else {
            circuits.protocol(origin);
        }
    }

    void tick() {
        for (Origin origin : List.copyOf(circuits.origins.values())) {
            if (origin.awaitsAnswer
                    && circuits.isOverdue(origin, origin.askedAtMillis, circuits.limits.extendTimeoutMillis())) {
                circuits.closeOrigin(origin, DestroyReason.TIMEOUT, CircuitEnd.TIMEOUT);
            } else {
                streams.tick(origin);
                hopCycles.tick(origin);
                if (origin.drains()) {
                    closeOnceUnused(origin);
                }
            }
        }
    }

    /** Tells routing of the circuits whose figures have changed. */
    void reportUse() {
        circuits.origins.values().forEach(circuits::reportUse);
    }
}
