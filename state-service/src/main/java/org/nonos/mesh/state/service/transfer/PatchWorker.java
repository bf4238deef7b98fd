package org.nonos.mesh.state.service.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.patch.PatchDecoder;
import org.nonos.mesh.state.patch.RandomBytes;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.ContentStore;
import org.nonos.mesh.state.service.storage.NoRoomException;
import org.nonos.mesh.state.service.storage.PatchInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@link StateEffect.ApplyPatches}. That can take minutes, so it has threads of its own, and their number bounds the
 * decoders' memory. Nothing that it writes can be read until the core has compared the hashes with the manifest.
 */
final class PatchWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PatchWorker.class);
    private static final int THREADS = 2;
    private static final int GENERATIONS_PER_REPORT = 64;

    private final ContentStore content;
    private final Consumer<StateInput> inbox;
    private final StateMetrics metrics;
    private final Set<String> wanted = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS,
            Thread.ofPlatform().name("mesh-state-patch-", 0).daemon(true).factory());

    PatchWorker(ContentStore content, Consumer<StateInput> inbox, StateMetrics metrics) {
        this.content = content;
        this.inbox = inbox;
        this.metrics = metrics;
    }

    void apply(StateEffect.ApplyPatches effect) {
        wanted.add(effect.transferId());
        threads.execute(() -> {
            StateInput outcome = new Job(effect).run();
            // A node that is stopping applies the patches again after its next start.
            if (!threads.isShutdown()) {
                inbox.accept(outcome);
            }
        });
    }

    void cancel(String transferId) {
        wanted.remove(transferId);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Applies the patches of one transfer. */
    private final class Job {

        private final StateEffect.ApplyPatches effect;
        private final String transferId;
        private final List<List<Bytes32>> hashes = new ArrayList<>();
        private long writtenBytes;

        Job(StateEffect.ApplyPatches effect) {
            this.effect = effect;
            this.transferId = effect.transferId();
        }

        StateInput run() {
            try {
                applyAll();
                return new StateInput.PatchesApplied(transferId, hashes);
            } catch (NoRoomException e) {
                return failed("there is no room for the patched version beside its base");
            } catch (IOException e) {
                return failed(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                LOG.error("applying a patch has failed", e);
                return failed("the state layer has failed; its log says more");
            } finally {
                wanted.remove(transferId);
                content.room().endReservation(transferId);
            }
        }

        private StateInput failed(String reason) {
            return new StateInput.PatchesFailed(transferId, reason);
        }

        private void applyAll() throws IOException {
            List<StateEffect.PatchStep> steps = effect.steps();
            try {
                apply(effect.baseId(), steps.getFirst());
                for (int i = 1; i < steps.size(); i++) {
                    Bytes32 intermediate = steps.get(i - 1).resultId();
                    apply(Optional.of(intermediate), steps.get(i));
                    content.delete(intermediate);
                }
                content.sync(steps.getLast().resultId());
            } finally {
                for (StateEffect.PatchStep step : steps.subList(0, steps.size() - 1)) {
                    content.delete(step.resultId());
                }
            }
        }

        private void apply(Optional<Bytes32> baseId, StateEffect.PatchStep step) throws IOException {
            requireWanted();
            StoredContent result =
                    new StoredContent(step.resultId(), step.layout().length(), System.currentTimeMillis());
            if (!content.room().reserve(transferId, result)) {
                throw new IOException("the room for the patched version is taken by copies that are in use");
            }
            if (baseId.isEmpty()) {
                decode(RandomBytes.EMPTY, step);
                return;
            }
            try (PatchInput base = PatchInput.open(content, baseId.get(), () -> {})) {
                decode(base, step);
            }
        }

        private void decode(RandomBytes base, StateEffect.PatchStep step) throws IOException {
            try (InputStream patch = Files.newInputStream(content.fileOf(step.patchId()))) {
                OutputStream result =
                        new GenerationOutput(step.layout(), (generation, chunks) -> write(step, generation, chunks));
                Optional<String> refusal =
                        PatchDecoder.apply(base, patch, step.layout().length(), result);
                if (refusal.isPresent()) {
                    throw new IOException("the patch is malformed: " + refusal.get());
                }
            }
        }

        private void write(StateEffect.PatchStep step, int generation, List<byte[]> chunks) throws IOException {
            requireWanted();
            ShardLayout layout = step.layout();
            boolean target = step.equals(effect.steps().getLast());
            if (target) {
                hashes.add(ShardLayout.hashes(layout.shards(generation, chunks)));
            }
            if (!target || !effect.stored().get(generation)) {
                content.write(step.resultId(), layout.offsetOf(generation), chunks);
                metrics.stored(layout.bytesOf(generation));
            }
            writtenBytes += layout.bytesOf(generation);
            if ((generation + 1) % GENERATIONS_PER_REPORT == 0) {
                inbox.accept(new StateInput.PatchesProgressed(transferId, writtenBytes));
            }
        }

        private void requireWanted() throws IOException {
            if (!wanted.contains(transferId)) {
                throw new InterruptedIOException("the fetch has ended");
            }
        }
    }
}
