package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.ProgressReports;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** A node's state layer with what surrounds it: content, receipts, and streams over circuits to other nodes. */
final class StateSide {

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final MeshSettings settings;
    private final Prover prover;
    private final NodeProgram program;
    private final SimulatedLoop<StateInput, StateEffect> loop;
    private final Map<Long, Session> sessions = new HashMap<>();

    /** A stream to another node's state layer, once there is a circuit. */
    private static final class Session {
        final long number;
        final NodeId peer;
        final List<byte[]> waiting = new ArrayList<>();
        boolean isLeg;
        int unanswered;
        long handle;
        List<NodeId> hops = List.of();

        @Nullable
        SimulatedStream stream;

        Session(long number, NodeId peer) {
            this.number = number;
            this.peer = peer;
        }
    }

    StateSide(SimulatedNode node, MeshSettings settings, SimulatedProcess process, Prover prover, NodeProgram program) {
        this.node = node;
        this.settings = settings;
        this.process = process;
        this.prover = prover;
        this.program = program;
        StateCore core = new StateCore(
                node.id(),
                Limits.defaults(),
                Timing.defaults(),
                settings.cycles(),
                prover.checker(),
                node.disk(Layer.STATE),
                node.random(),
                process.clocks().wallMillis());
        SimulatedDisk disk = node.disk(Layer.STATE);
        for (Write row : disk.rows(Tables.RESTORED)) {
            byte[] value = row.value();
            if (value != null) {
                core.restore(row.table(), row.key(), value);
            }
        }
        this.loop = new SimulatedLoop<>(settings.fault().plantedIn(core, node.number()), disk, process, this::carryOut);
    }

    void start() {
        loop.repeat(new StateInput.Tick(), 200);
        ask(StateInput.AskRoots::new, roots -> program.advertise(roots.anchorCycle(), roots.anchor()));
    }

    void tell(StateInput input) {
        loop.tell(input);
    }

    <A> void ask(Function<Ask<A>, StateInput> question, Consumer<A> answered) {
        loop.tell(question.apply(answer -> {
            answered.accept(answer);
            return true;
        }));
    }

    void ask(Bytes32 capsule, Consumer<Reply<CapsuleInfo>> answered) {
        ask(ask -> new StateInput.AskCapsule(capsule, ask), answered);
    }

    void fetch(Bytes32 capsule, Consumer<Reply<TransferInfo>> answered) {
        ask(ask -> new StateInput.Fetch(capsule, FetchOptions.DEFAULT, ask), answered);
    }

    /** Publishes as the service does; the answer comes once the records are on the disk. */
    void publish(String name, byte[] bytes, Consumer<Reply<CapsuleInfo>> answered) {
        CodedCapsule coded = new CodedCapsule(bytes, Coding.FOUR_PLUS_TWO);
        long cycle = settings.cycles().cycleAt(process.clocks().wallMillis());
        Manifest manifest = Manifest.sign(
                SampleRecords.capsule(node.id())
                        .publishedCycle(cycle)
                        .length(bytes.length)
                        .shardRoot(coded.root())
                        .requiredProofs(List.of(ReceiptKind.PUBLISHED.wireNumber()))
                        .name(name)
                        .build(),
                node.key());
        Bytes32 id = manifest.capsuleId();
        node.content().publish(id, coded);
        ReceiptFacts receipt = prover.issue(ReceiptKind.PUBLISHED, id, cycle, Bytes32.ZERO);
        Holder holder = Holder.sign(id, cycle, cycle + Timing.defaults().holderLeaseCycles(), node.key());
        ask(ask -> new StateInput.Publish(manifest, coded.hashes(), receipt, holder, ask), answered);
    }

    private void carryOut(StateEffect effect) {
        switch (effect) {
            case StateEffect.Answer<?> answer -> answer.deliver();
            case StateEffect.SendFrame it ->
                node.send(
                        it.peer()
                                .map(List::of)
                                .orElseGet(() -> List.copyOf(node.links().keySet())),
                        Layer.STATE,
                        it.message(),
                        it.payload());
            case StateEffect.Gossip(GossipKind kind, byte[] payload) -> program.publish(kind, payload);
            case StateEffect.OpenSession(long session, NodeId peer) -> {
                acquire(new Session(session, peer));
                loop.tell(new StateInput.SessionOpened(session, Way.UNKNOWN));
            }
            case StateEffect.OpenLegs(var legs, List<NodeId> avoid, FareOrder fare, Secrecy secrecy) ->
                acquire(
                        legs.stream()
                                .map(leg -> new Session(leg.session(), leg.holder()))
                                .toList(),
                        new HashSet<>(avoid),
                        fare,
                        secrecy);
            case StateEffect.SendRequest(long session, byte[] message) ->
                Optional.ofNullable(sessions.get(session)).ifPresent(it -> send(it, message));
            case StateEffect.CloseSession(long session) ->
                Optional.ofNullable(sessions.remove(session)).ifPresent(this::finish);
            case StateEffect.ServeReply(long stream, byte[] message) -> reply(stream, message);
            case StateEffect.Penalise it -> node.penalise(it.peer(), it.reason(), it.weight());
            case StateEffect.ServeShard it -> reply(it.stream(), node.content().shard(it, node.conduct()));
            case StateEffect.ServeIndex it -> reply(it.stream(), node.content().index(it));
            case StateEffect.FindGenerations it ->
                loop.tell(new StateInput.GenerationsFound(
                        it.transferId(), node.content().present(it.capsuleId())));
            case StateEffect.ApplyPatches it ->
                loop.tell(new StateInput.PatchesFailed(it.transferId(), "simulated nodes make and apply no patches"));
            case StateEffect.ReuseChunks it ->
                loop.tell(new StateInput.ChunksReused(
                        it.transferId(), node.content().reuse(it)));
            case StateEffect.ReserveRoom it -> loop.tell(new StateInput.RoomAnswered(it.transferId(), true));
            case StateEffect.StoreGeneration it -> {
                node.content().keep(it.capsuleId(), it.generation(), it.chunks());
                loop.tell(new StateInput.GenerationsStored(it.transferId(), List.of(it.generation())));
            }
            case StateEffect.Verify it -> loop.tell(it.work().get());
            case StateEffect.SignSwarmOffer it -> loop.tell(it.signedBy(node.key()));
            case StateEffect.SignHolder(Bytes32 capsule, long since, long until) ->
                loop.tell(new StateInput.HolderSigned(Holder.sign(capsule, since, until, node.key())));
            case StateEffect.IssuePublished(Bytes32 capsule, long cycle, Bytes32 anchor) ->
                loop.tell(new StateInput.ReceiptIssued(prover.issue(ReceiptKind.PUBLISHED, capsule, cycle, anchor)));
            case StateEffect.IssueSeeded(Bytes32 capsule, long cycle, Bytes32 anchor) ->
                loop.tell(new StateInput.ReceiptIssued(prover.issue(ReceiptKind.SEEDED, capsule, cycle, anchor)));
            case StateEffect.Accuse it -> program.observe(it.peer(), EvidenceClass.PROOF, 0, 1, it.reason());
            case StateEffect.Observe it ->
                program.observePrivately(
                        it.peer(),
                        switch (it.behaviour()) {
                            case FALSE_CONTENT -> EvidenceClass.PROOF;
                            case SILENT -> EvidenceClass.RELAY;
                        },
                        0,
                        1,
                        it.reason());
            case StateEffect.Advertise(long cycle, Bytes32 anchor) -> program.advertise(cycle, anchor);
            default -> {
                // Counted and shown by a real node; no other layer hears of it.
            }
        }
    }

    private void acquire(Session single) {
        sessions.put(single.number, single);
        program.routing(new RoutingInput.Acquire(
                lent -> {
                    acquired(
                            new ArrayList<>(List.of(single)),
                            lent.then(circuit -> Decoded.ok(new LentSet(List.of(circuit), ""))));
                    return true;
                },
                single.peer,
                Set.of()));
    }

    private void acquire(List<Session> legs, Set<NodeId> avoid, FareOrder fare, Secrecy secrecy) {
        legs.forEach(leg -> sessions.put(leg.number, leg));
        legs.forEach(leg -> leg.isLeg = true);
        List<Session> waiting = new ArrayList<>(legs);
        program.routing(new RoutingInput.AcquireSet(
                lent -> {
                    acquired(waiting, lent);
                    return true;
                },
                legs.stream().map(leg -> leg.peer).toList(),
                legs.size(),
                avoid,
                fare,
                CircuitPurpose.GENERAL,
                "",
                Optional.of(early -> {
                    early.asOptional().ifPresent(circuit -> acquired(circuit, waiting));
                    return true;
                }),
                TransferLeg.NONE,
                secrecy));
    }

    private void acquired(List<Session> waiting, Decoded<LentSet> lent) {
        boolean heldBack = !lent.isOk() && lent.refusalCode().equals(Secrecy.SHORT_PATH);
        String why = switch (lent) {
            case Decoded.Ok<LentSet>(LentSet set) -> {
                set.legs().forEach(circuit -> acquired(circuit, waiting));
                yield "routing had no circuit for this leg: " + set.disjointness();
            }
            case Decoded.Refused<LentSet>(String code, String sentence) ->
                heldBack ? sentence : "no circuit to a holder: " + code + ": " + sentence;
        };
        waiting.stream()
                .filter(leg -> sessions.remove(leg.number) != null)
                .forEach(leg -> loop.tell(new StateInput.SessionEnded(leg.number, why, heldBack)));
    }

    /** Gives the circuit to a leg that ends where it does. */
    private void acquired(LentCircuit circuit, List<Session> waiting) {
        Optional<Session> leg = waiting.stream()
                .filter(it -> it.peer.equals(circuit.path().destination()))
                .findFirst();
        leg.ifPresent(waiting::remove);
        leg.filter(it -> sessions.containsKey(it.number))
                .ifPresentOrElse(it -> open(it, circuit), () -> release(circuit.handle()));
    }

    private void open(Session session, LentCircuit circuit) {
        session.handle = circuit.handle();
        session.hops = circuit.path().hops();
        SimulatedStream stream = program.plane()
                .open(circuit.handle(), Layer.STATE.id(), session.isLeg, new SimulatedStream.Listener() {
                    private final ProgressReports progress = new ProgressReports();

                    @Override
                    public void arrived(boolean finishedAny, int unfinishedBytes) {
                        int bytes = progress.arrived(
                                finishedAny, unfinishedBytes, process.clocks().steadyMillis());
                        if (bytes > 0) {
                            loop.tell(new StateInput.SessionProgress(session.number, bytes));
                        }
                    }

                    @Override
                    public void lineSlow() {
                        loop.tell(new StateInput.SessionProgress(session.number, 0));
                    }

                    @Override
                    public void message(byte[] message) {
                        session.unanswered--;
                        loop.tell(new StateInput.SessionReply(session.number, message));
                    }

                    @Override
                    public void ended(String reason) {
                        release(session.handle);
                        if (sessions.remove(session.number) != null) {
                            loop.tell(new StateInput.SessionEnded(session.number, reason));
                        }
                    }
                });
        session.stream = stream;
        flush(session);
        loop.tell(new StateInput.SessionOpened(
                session.number, new Way(circuit.path().hops(), circuit.path().anonymity(), circuit.drainAtMillis())));
    }

    /** Requests of the same moment share a cell, as they do in the service. */
    private void send(Session session, byte[] message) {
        session.unanswered++;
        if (session.waiting.isEmpty()) {
            process.after(0, () -> flush(session));
        }
        session.waiting.add(
                node.isHonest() ? message : StreamCodec.encode(node.conduct().asks(decode(message))));
    }

    private void flush(Session session) {
        SimulatedStream stream = session.stream;
        if (stream != null) {
            List<byte[]> messages = List.copyOf(session.waiting);
            session.waiting.clear();
            messages.forEach(message -> node.network().tap().asked(node, session.hops, message));
            stream.sendTogether(messages);
        }
    }

    private void finish(Session session) {
        flush(session);
        SimulatedStream stream = session.stream;
        if (stream != null && session.unanswered > 0) {
            stream.end(EndReason.FAILED);
            program.routing(new RoutingInput.Release(session.handle, CircuitOutcome.SPENT));
        } else if (stream != null) {
            stream.finish();
        }
    }

    private void release(long handle) {
        program.routing(new RoutingInput.Release(handle, CircuitOutcome.WORKED, Optional.empty()));
    }

    /** A far node has opened a stream to this layer. */
    SimulatedStream.Listener serve(long stream) {
        return new SimulatedStream.Listener() {
            @Override
            public void message(byte[] message) {
                node.traffic().account().ifPresent(it -> it.asked(stream, message));
                loop.tell(new StateInput.ServeRequest(stream, message));
            }

            @Override
            public void ended(String reason) {
                loop.tell(new StateInput.ServeEnded(stream));
            }
        };
    }

    private void reply(long stream, StreamMessage answer) {
        node.conduct().answers(node, answer).ifPresent(it -> transmit(stream, StreamCodec.encode(it)));
    }

    private void reply(long stream, byte[] answer) {
        if (node.isHonest()) {
            transmit(stream, answer);
        } else {
            reply(stream, decode(answer));
        }
    }

    private void transmit(long stream, byte[] answer) {
        node.traffic().account().ifPresent(it -> it.answered(stream, answer));
        program.plane().reply(stream, answer);
    }

    private static StreamMessage decode(byte[] own) {
        return StreamCodec.decode(own).asOptional().orElseThrow();
    }
}
