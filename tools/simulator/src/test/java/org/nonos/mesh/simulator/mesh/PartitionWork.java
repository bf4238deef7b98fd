package org.nonos.mesh.simulator.mesh;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/** Holds one attempt of a user, and how it has ended so far. */
final class PartitionWork {

    private static final long LOOK_MICROS = 500_000;

    private boolean done;
    private boolean failed;
    private Supplier<String> problem = () -> "it has not ended";
    private Runnable cancel = () -> {};

    boolean isDone() {
        return done;
    }

    boolean hasFailed() {
        return failed;
    }

    String problem() {
        return problem.get();
    }

    void succeed() {
        done = true;
    }

    void fail(String why) {
        failed = true;
        problem = () -> why;
    }

    /** Ends a fetch that still waits for a path, because its searches would take most of a run's time. */
    void abandon() {
        if (!done && !failed) {
            cancel.run();
        }
    }

    /** Calls a public service, which answers with one cell. */
    static PartitionWork call(SimulatedNode from, SimulatedNode to) {
        PartitionWork work = new PartitionWork();
        from.program()
                .routing(new RoutingInput.AcquireSet(
                        lent -> {
                            switch (lent) {
                                case Decoded.Ok<LentSet>(LentSet set) ->
                                    work.ask(from, set.legs().getFirst());
                                case Decoded.Refused<LentSet>(String code, String why) -> work.fail(code + ": " + why);
                            }
                            return true;
                        },
                        List.of(to.id()),
                        1,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        Secrecy.NAMED));
        return work;
    }

    private void ask(SimulatedNode from, LentCircuit circuit) {
        Consumer<Runnable> end = outcome -> from.after(0, () -> {
            if (!done && !failed) {
                outcome.run();
                from.program().routing(new RoutingInput.Release(circuit.handle(), CircuitOutcome.SPENT));
            }
        });
        from.program()
                .plane()
                .open(circuit.handle(), Download.SERVICE, new SimulatedStream.Listener() {
                    @Override
                    public void message(byte[] message) {
                        end.accept(PartitionWork.this::succeed);
                    }

                    @Override
                    public void ended(String reason) {
                        end.accept(() -> fail("the stream ended: " + reason));
                    }
                })
                .send(new ByteWriter().u32(1).toArray());
    }

    static PartitionWork fetch(SimulatedNode reader, Bytes32 capsule, boolean unlisted) {
        PartitionWork work = new PartitionWork();
        work.cancel = () -> reader.program().state().tell(new StateInput.CancelFetch(capsule, _ -> true));
        reader.program()
                .state()
                .<Reply<TransferInfo>>ask(
                        ask -> new StateInput.Fetch(capsule, FetchOptions.DEFAULT, unlisted, ask), answer -> {
                            switch (answer) {
                                case Reply.Given<TransferInfo>(TransferInfo it) -> work.watch(reader, it.transferId());
                                case Reply.Refused<TransferInfo> refusal -> work.fail(refusal.sentence());
                            }
                        });
        return work;
    }

    private void watch(SimulatedNode reader, String transfer) {
        reader.after(
                LOOK_MICROS,
                () -> reader.program()
                        .state()
                        .ask(
                                StateInput.AskTransfers::new,
                                transfers -> transfers.stream()
                                        .filter(it -> it.transferId().equals(transfer))
                                        .forEach(it -> {
                                            if (it.state() == TransferState.DONE) {
                                                succeed();
                                            } else if (it.state() == TransferState.RUNNING) {
                                                problem = () -> "it is still running, with the legs " + it.legs();
                                                watch(reader, transfer);
                                            } else {
                                                fail(it.failure());
                                            }
                                        })));
    }
}
