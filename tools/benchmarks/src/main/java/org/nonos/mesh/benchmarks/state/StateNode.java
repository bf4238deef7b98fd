package org.nonos.mesh.benchmarks.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** A state layer's core with many receipts, under a clock that stands still unless told. */
final class StateNode {

    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    private static final int AT_ONCE = 50_000;
    private static final long START = CYCLES.startMillis(1_000);

    private final NodeId id;
    private final Store store;
    private final StateCore core;
    private final NumberedReceipts receipts = new NumberedReceipts(1_000);
    private long millis;

    /** Starts on what the store holds. */
    StateNode(int number, Store store) {
        this.store = store;
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) number);
        id = new IdentityKey(seed).nodeId();
        core = new StateCore(id, limits(), Timing.defaults(), CYCLES, receipts, store, new Random(number), START);
        Tables.RESTORED.forEach(table -> store.scan(table, (key, value) -> restore(table, key, value)));
    }

    /** All that one reconciliation is to find, at whatever cost of verification. */
    private static Limits limits() {
        int many = 10_000_000;
        return new Limits(
                1L << 30, many, many, many, 32, 256, 4, 64, 256, 16, 32, 2, 1_000_000, 1_000_000, 64, 4, 1_000_000,
                1_000_000);
    }

    private void restore(String table, byte[] key, byte[] value) {
        String refused = core.restore(table, key, value);
        if (!refused.isEmpty()) {
            throw new IllegalStateException(refused);
        }
    }

    NodeId id() {
        return id;
    }

    /** Gives it these receipts, in the order of their ids, in which a store takes them fastest. */
    void add(IntStream numbers) {
        long[] order = numbers.mapToLong(number -> receipts.receipt(number).id().start() >>> 33 << 32 | number)
                .sorted()
                .toArray();
        for (int i = 0; i < order.length; i++) {
            ReceiptFacts receipt = receipts.receipt((int) order[i]);
            restore(Tables.RECEIPT, receipt.id().toArray(), receipt.encoded());
            if ((i + 1) % AT_ONCE == 0 || i + 1 == order.length) {
                // One step commits them, the next lets the core forget them.
                step(new StateInput.MoreVerifies());
                step(new StateInput.MoreVerifies());
            }
            if ((i + 1) % 1_000_000 == 0) {
                System.err.println((i + 1) + " of " + order.length + " receipts stored");
            }
        }
    }

    List<StateEffect> step(StateInput input) {
        List<StateEffect> effects = new ArrayList<>();
        core.step(input, new Clocks(START + millis, 1_000 * millis), effects::add);
        for (StateEffect effect : effects) {
            if (effect instanceof Durable durable) {
                store.commit(durable.writes());
            }
        }
        for (StateEffect effect : List.copyOf(effects)) {
            if (effect instanceof StateEffect.Verify verify) {
                effects.addAll(step(verify.work().get()));
            }
        }
        return effects;
    }

    List<StateEffect> tickAfter(long waitedMillis) {
        millis += waitedMillis;
        return step(new StateInput.Tick());
    }

    RootsInfo roots() {
        List<RootsInfo> answer = new ArrayList<>();
        step(new StateInput.AskRoots(answer::add)).forEach(effect -> {
            if (effect instanceof StateEffect.Answer<?> given) {
                given.deliver();
            }
        });
        return answer.getFirst();
    }
}
