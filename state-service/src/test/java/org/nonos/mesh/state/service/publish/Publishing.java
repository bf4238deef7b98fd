package org.nonos.mesh.state.service.publish;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.receipt.ReceiptService;
import org.nonos.mesh.state.service.receipt.SlotLedger;
import org.nonos.mesh.state.service.storage.StateStorage;

/**
 * Publishes without end into a folder, with the real store, chunk files, proofs and loop, and prints the id of each
 * capsule after it was acknowledged. Made to be killed.
 */
public final class Publishing implements AutoCloseable {

    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);

    public final StateStorage storage;
    public final Publisher publisher;
    final CoreCalls core;
    private final LayerLoop<StateInput, StateEffect> loop;

    public Publishing(Path folder) {
        IdentityKey key = new IdentityKey(new byte[32]);
        storage = StateStorage.open(folder);
        var mesh = new org.nonos.mesh.kit.boot.MeshProperties(folder, "publishing", 60, null);
        ReceiptService receipts = new ReceiptService(
                mesh,
                100,
                new RingTable(),
                org.nonos.mesh.kit.groth16.MemberProofs.off(),
                new SlotLedger(storage.records(), mesh.cycles(), System::currentTimeMillis));
        receipts.unlock(key.deriveSecret("proof-key"), key);
        Limits limits = Limits.defaults();
        StateCore protocol = new StateCore(
                key.nodeId(),
                limits,
                Timing.defaults(),
                CYCLES,
                receipts.checker(),
                storage.records(),
                new Random(1),
                System.currentTimeMillis());
        int damaged = storage.restore(protocol, () -> {});
        if (damaged > 0) {
            throw new IllegalStateException(damaged + " records are damaged");
        }
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        StateMetrics metrics = new StateMetrics(registry);
        Findings findings = new Findings();
        EffectHandler<StateEffect> handler = effect -> {
            if (effect instanceof StateEffect.Answer<?> answer) {
                answer.deliver();
            }
        };
        loop = new LayerLoop<>(
                        "state",
                        new CoreLoop<>(
                                "state",
                                protocol,
                                System::currentTimeMillis,
                                handler,
                                storage.records(),
                                findings,
                                256),
                        new Refusals(registry, "state"),
                        findings,
                        StateFindings.OVERLOADED)
                .start();
        core = new CoreCalls(loop);
        publisher = new Publisher(key, receipts, storage.content(), metrics, core, Timing.defaults(), limits);
    }

    public String publish(String name, byte[] content) throws Exception {
        Publication publication = publisher.begin(name, "", Coding.FOUR_PLUS_TWO);
        try {
            publication.add(ByteBuffer.wrap(content)).ifPresent(problem -> {
                throw new IllegalStateException(problem);
            });
            return publisher
                    .finish(name, "", publication)
                    .capsule()
                    .manifest()
                    .capsuleId()
                    .hex();
        } finally {
            publisher.end(publication);
        }
    }

    @Override
    public void close() {
        publisher.close();
        loop.close();
        storage.close();
    }

    public static void main(String[] args) throws Exception {
        Random random = new Random(Long.parseLong(args[1]));
        try (Publishing publishing = new Publishing(Path.of(args[0]))) {
            for (int i = 0; i < 100_000; i++) {
                byte[] content = new byte[1 + random.nextInt(200_000)];
                random.nextBytes(content);
                System.out.println(publishing.publish("capsule " + i, content));
                System.out.flush();
            }
        }
    }
}
