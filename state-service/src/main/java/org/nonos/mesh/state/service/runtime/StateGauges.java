package org.nonos.mesh.state.service.runtime;

import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.RootsInfo.PeerRoots;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.storage.StateStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the metrics and the status page show of the core as it is now. It is asked at most once a second, and while it is
 * held up, by a full disk say, what was read last goes on showing.
 */
public final class StateGauges {

    private static final Logger LOG = LoggerFactory.getLogger(StateGauges.class);
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<@Nullable StateEngine> engine;
    private final StateStorage storage;
    private final long cacheLimitBytes;
    private @Nullable Reading reading;
    private long readAtNanos = System.nanoTime() - TimeUnit.MINUTES.toNanos(1);

    private record Reading(RootsInfo roots, long runningTransfers, long cacheBytes) {
        /** Takes 24 bits of each shared root, so that a sample holds the number exactly. */
        long fingerprint() {
            return Long.parseLong(
                    roots.roots().manifests().hex().substring(0, 6)
                            + roots.roots().receipts().hex().substring(0, 6),
                    16);
        }

        long agreeing() {
            return roots.peers().stream().filter(PeerRoots::agrees).count();
        }
    }

    /** @param engine null until the node's identity is known */
    StateGauges(Supplier<@Nullable StateEngine> engine, StateStorage storage, long cacheLimitBytes) {
        this.engine = engine;
        this.storage = storage;
        this.cacheLimitBytes = cacheLimitBytes;
    }

    void register(StateMetrics metrics) {
        metrics.gauge("mesh.state.root.fingerprint", "A number that is equal on nodes whose shared roots agree", () -> {
            Reading now = read();
            return now == null ? Double.NaN : (double) now.fingerprint();
        });
        ofCore(
                metrics,
                "mesh.state.capsules",
                "Manifests known",
                now -> now.roots().manifests());
        ofCore(
                metrics,
                "mesh.state.receipts",
                "Receipts pending",
                now -> now.roots().receipts());
        ofCore(
                metrics,
                "mesh.state.running",
                "Capsules that the local runtime runs",
                now -> now.roots().running());
        ofCore(metrics, "mesh.state.peers.agreeing", "Linked peers whose shared roots equal ours", Reading::agreeing);
        ofCore(
                metrics,
                "mesh.state.peers.differing",
                "Linked peers whose shared roots differ",
                now -> now.roots().peers().size() - now.agreeing());
        ofCore(metrics, "mesh.state.transfers.running", "Fetches that run or wait", Reading::runningTransfers);
        ofEngine(
                metrics,
                "mesh.state.streams.served",
                "Streams of far nodes served now",
                running -> running.served().open());
        ofEngine(metrics, "mesh.state.inputs.waiting", "Inputs that wait for the core", StateEngine::waitingInputs);
        metrics.gauge(
                "mesh.state.disk.used.bytes",
                "Content of capsules on the disk",
                () -> storage.content().room().usedBytes());
        ofCore(metrics, "mesh.state.cache.used.bytes", "Content that only the cache owns", Reading::cacheBytes);
        metrics.gauge("mesh.state.cache.limit.bytes", "The limit of the cache", () -> cacheLimitBytes);
        metrics.gauge(
                "mesh.state.disk.free.bytes",
                "Free space where chunks are stored",
                () -> storage.content().freeBytes());
    }

    private void ofCore(StateMetrics metrics, String name, String description, ToDoubleFunction<Reading> value) {
        metrics.gauge(name, description, () -> {
            Reading now = read();
            return now == null ? 0.0 : value.applyAsDouble(now);
        });
    }

    private void ofEngine(StateMetrics metrics, String name, String description, ToDoubleFunction<StateEngine> value) {
        metrics.gauge(name, description, () -> {
            StateEngine running = engine.get();
            return running == null ? 0.0 : value.applyAsDouble(running);
        });
    }

    private synchronized @Nullable Reading read() {
        StateEngine running = engine.get();
        if (running != null && System.nanoTime() - readAtNanos > FRESH_NANOS) {
            refresh(running.core());
            readAtNanos = System.nanoTime();
        }
        return reading;
    }

    private void refresh(CoreCalls core) {
        try {
            RootsInfo roots = core.askQuickly(StateInput.AskRoots::new);
            long runningTransfers = core.askQuickly(StateInput.AskTransfers::new).stream()
                    .map(TransferInfo::state)
                    .filter(TransferState.RUNNING::equals)
                    .count();
            reading = new Reading(
                    roots,
                    runningTransfers,
                    core.askQuickly(StateInput.AskStorage::new).cacheBytes());
        } catch (StatusRuntimeException heldUp) {
            LOG.debug("the state core does not answer quickly", heldUp);
        }
    }

    /** For the status page, in the order in which it shows them. */
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        Reading now = read();
        if (now != null) {
            RootsInfo roots = now.roots();
            facts.put("capsules", Integer.toString(roots.manifests()));
            facts.put("receipts", Integer.toString(roots.receipts()));
            facts.put("running", Integer.toString(roots.running()));
            facts.put(
                    "cache",
                    ByteSizes.formatRounded(now.cacheBytes()) + " of " + ByteSizes.formatRounded(cacheLimitBytes));
            facts.put("root", roots.roots().root().hex().substring(0, 16));
            facts.put(
                    "peers that agree", now.agreeing() + " of " + roots.peers().size());
        }
        return facts;
    }
}
