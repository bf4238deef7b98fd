package org.nonos.mesh.state.service.runtime;

import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.local.gateway.OperatorEvent;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.health.StateFindings;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.publish.OwnPatches;
import org.nonos.mesh.state.service.publish.PatchMaker;
import org.nonos.mesh.state.service.publish.PatchQueue;
import org.nonos.mesh.state.service.publish.Publisher;
import org.nonos.mesh.state.service.receipt.ReceiptHandler;
import org.nonos.mesh.state.service.receipt.ReceiptProver;
import org.nonos.mesh.state.service.receipt.ReceiptService;
import org.nonos.mesh.state.service.storage.ContentRecovery;
import org.nonos.mesh.state.service.storage.ContentRoom;
import org.nonos.mesh.state.service.storage.ShardSource;
import org.nonos.mesh.state.service.storage.StateStorage;
import org.nonos.mesh.state.service.transfer.ContentWorker;
import org.nonos.mesh.state.service.transfer.CoreInbox;
import org.nonos.mesh.state.service.transfer.FarStreams;
import org.nonos.mesh.state.service.transfer.ServedStreams;

/** The state layer at work: its core in a loop, and all that carries out what the core wants. Exists once the node's identity is known, and is replaced when its store is found damaged. */
public final class StateEngine implements EffectHandler<StateEffect>, AutoCloseable {

    private static final long TICK_MILLIS = 200;
    private static final long RETRY_MILLIS = 2_000;
    private static final long SWEEP_MILLIS = 1_000;
    private static final long BUDGET_MILLIS = 5_000;
    private static final int MAX_UNTAKEN_EVENTS = 100_000;

    private final LayerLoop<StateInput, StateEffect> loop;
    private final CoreCalls calls;
    private final EventOutbox outbox;
    private final StateEffects effects;
    private final FarStreams farStreams;
    private final ServedStreams servedStreams;
    private final ContentWorker content;
    private final ShardSource shards;
    private final ContentRecovery keeper;
    private final Publisher publisher;
    private final OwnPatches ownPatches;
    private final PatchQueue patchQueue;
    private final ReceiptHandler receiptHandler;
    private final ReceiptProver prover;
    private final VerifierThreads verifiers;
    private final CycleAdvertiser advertiser;
    private final SourceSubscription sources;
    private final RecordBudget budget;
    private final long cacheLimitBytes;
    private final StateStorage storage;

    /** The indexes were repaired after this damage. After a newer one, they no longer fit the records. */
    private final Optional<Store.Damage> knownDamage;

    private final Runnable onOutdated;
    private volatile boolean outdated;
    private boolean hasNewEvents;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().name("mesh-state-timer-", 0).daemon(true).factory());

    /** What an engine is made of. */
    record Parts(
            MeshProperties mesh,
            StateProperties properties,
            StateStorage storage,
            Signer signer,
            Bytes32 runningSecret,
            ReceiptService receipts,
            LocalChannels channels,
            GatewayAttachment gateway,
            StateMetrics metrics,
            Refusals refusals,
            StateFindings findings,
            LongSupplier clock) {}

    /**
     * @param progress runs after each stored record that has been read
     * @param onOutdated runs once on the core's thread after new damage, when this engine has made its last commit
     */
    StateEngine(Parts parts, Runnable progress, Runnable onOutdated) {
        this.storage = parts.storage();
        this.onOutdated = onOutdated;
        this.knownDamage = storage.records().lastDamage();
        Limits limits =
                parts.properties().limits().toLimits(Runtime.getRuntime().maxMemory());
        outbox = new EventOutbox(parts.storage().records(), MAX_UNTAKEN_EVENTS, new SecureRandom().nextLong());
        parts.storage().repair(outbox::keepGap);
        Timing timing = parts.properties().toTiming();
        StateCore core = new StateCore(
                parts.signer().nodeId(),
                limits,
                timing,
                parts.mesh().cycles(),
                parts.receipts().checker(),
                new PatientRows(parts.storage().records(), parts.findings().all(), Duration.ofMillis(RETRY_MILLIS)),
                new SecureRandom(),
                parts.clock().getAsLong());
        core.checkClockWith(parts.channels().clock().check()::confirms);
        core.keyRunningTree(parts.runningSecret());
        parts.findings().recordsDamaged(parts.storage().restore(core, progress));
        String name = Layer.STATE.id();
        loop = new LayerLoop<>(
                name,
                new CoreLoop<>(
                        name,
                        untilDamaged(storingEvents(core)),
                        parts.clock(),
                        this,
                        parts.storage().records(),
                        parts.findings().all(),
                        parts.properties().inputQueue()),
                parts.refusals(),
                parts.findings().all(),
                StateFindings.OVERLOADED,
                parts.signer(),
                StateFindings.NO_GATEWAY);
        calls = new CoreCalls(loop);
        ContentRoom room = parts.storage().content().room();
        StateProperties.StorageSettings settings = parts.properties().storage();
        room.limit(
                settings.quotaBytes(),
                settings.floorBytes(room.diskBytes()),
                (bytes, wantedFor, files) -> evict(bytes, settings.evicts(), wantedFor, files));
        cacheLimitBytes = settings.cacheLimitBytes(room.diskBytes());
        budget = new RecordBudget(parts.storage().records()::usedBytes, room, now -> {
            parts.findings().recordRoom(now);
            tell(new StateInput.RecordRoomChanged(now));
        });
        sources = new SourceSubscription(parts.channels(), this::tell);
        farStreams = new FarStreams(parts.channels(), new Inbox(), timing.openMillis());
        shards = new ShardSource(parts.storage());
        content = new ContentWorker(
                parts.storage(),
                shards,
                this::tell,
                parts.metrics(),
                parts.findings(),
                parts.properties().diskThreads());
        keeper = new ContentRecovery(parts.storage(), this::tell);
        servedStreams = new ServedStreams(
                shards,
                new Inbox(),
                parts.metrics(),
                parts.refusals(),
                limits.maxServedStreams(),
                parts.properties().serveIdleMillis());
        prover = new ReceiptProver(parts.receipts(), this::tell);
        verifiers = new VerifierThreads(this::tell);
        advertiser = new CycleAdvertiser(
                parts.channels(),
                parts.receipts(),
                parts.refusals(),
                () -> room.announcedBytes(() -> calls.ask(StateInput.AskListed::new)),
                timer);
        receiptHandler = new ReceiptHandler(
                parts.receipts(),
                calls,
                parts.signer().nodeId(),
                () -> parts.mesh().cycles().millisToNext(parts.clock().getAsLong()));
        publisher = new Publisher(
                parts.signer(), parts.receipts(), parts.storage().content(), parts.metrics(), calls, timing, limits);
        ownPatches = new OwnPatches(calls, parts.signer().nodeId());
        patchQueue = new PatchQueue(
                new PatchMaker(ownPatches, publisher, parts.storage().content()),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        effects = new StateEffects(
                parts.gateway(),
                farStreams,
                servedStreams,
                content,
                keeper,
                prover,
                verifiers,
                advertiser,
                new GossipClient(parts.channels()),
                new TrustClient(parts.channels()),
                loop::sign,
                parts.metrics(),
                parts.refusals(),
                parts.findings());
    }

    /** The loop commits the writes of an input together, so an event is stored exactly if its cause is. */
    private LayerCore<StateInput, StateEffect> storingEvents(StateCore core) {
        return (input, clocks, out) -> core.step(input, clocks, effect -> {
            if (effect instanceof Notify event && event.trace() == Notify.Trace.OPEN && outbox.stores(event.type())) {
                StateEffects.log(event);
                out.add(new StateEffect.Persist(outbox.keep(OperatorEvent.newBuilder()
                        .setType(event.type())
                        .putAllAttributes(event.attributes())
                        .setAtMillis(clocks.wallMillis())
                        .build())));
            } else {
                out.add(effect);
            }
        });
    }

    /** A step that has met damage has seen rows missing that its indexes name. Nothing that it or a later step decides is carried out. */
    private LayerCore<StateInput, StateEffect> untilDamaged(LayerCore<StateInput, StateEffect> core) {
        return (input, clocks, out) -> {
            if (hasNewDamage()) {
                return;
            }
            List<StateEffect> decided = new ArrayList<>();
            try {
                core.step(input, clocks, decided::add);
            } catch (RuntimeException e) {
                if (!hasNewDamage()) {
                    throw e;
                }
            }
            if (!hasNewDamage()) {
                out.addAll(decided);
            }
        };
    }

    private boolean hasNewDamage() {
        return !storage.records().lastDamage().equals(knownDamage);
    }

    private Eviction evict(long bytes, boolean anyCopy, Optional<Bytes32> wantedFor, List<StoredContent> files) {
        try {
            return calls.<Eviction>ask(ask -> new StateInput.MakeRoom(bytes, anyCopy, wantedFor, files, ask));
        } catch (StatusRuntimeException heldUp) {
            // The content is then refused for want of room.
            return Eviction.IMPOSSIBLE;
        }
    }

    /** Runs once the loop has started, and with it everything that effects are carried out by. */
    @Override
    public void carryOut(StateEffect effect) {
        hasNewEvents |= effect instanceof StateEffect.Persist persist && EventOutbox.hasEvent(persist.writes());
        effects.carryOut(effect);
    }

    @Override
    public void flush() {
        effects.flush();
        if (hasNewEvents) {
            hasNewEvents = false;
            outbox.answerWaiting();
        }
        if (!outdated && hasNewDamage()) {
            outdated = true;
            onOutdated.run();
        }
    }

    /** Closes an outdated engine. Its process goes on, so it also ends the calls and reservations that a stop would have ended. */
    void retire() {
        calls.refuseAll(new LayerRefusal(
                LayerRefusal.STARTING, "The state layer is repairing its damaged store. Try again shortly."));
        outbox.abort("The state layer is repairing its damaged store.");
        servedStreams.closeAll();
        close();
        storage.content().room().forgetCore();
    }

    StateEngine start() {
        loop.start();
        tell(new StateInput.LimitCache(cacheLimitBytes));
        loop.repeat(new StateInput.Tick(), TICK_MILLIS);
        timer.execute(this::beginAdvertising);
        timer.scheduleWithFixedDelay(servedStreams::closeIdle, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(budget::check, 0, BUDGET_MILLIS, TimeUnit.MILLISECONDS);
        keeper.start();
        sources.start();
        return this;
    }

    private void beginAdvertising() {
        try {
            RootsInfo roots = calls.ask(StateInput.AskRoots::new);
            advertiser.start(roots.anchorCycle(), roots.anchor());
        } catch (StatusRuntimeException busy) {
            timer.schedule(this::beginAdvertising, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Frames are dropped when there is no room. All else waits for it, and whoever sends it; then it goes in late. */
    public void tell(StateInput input) {
        if (!outdated && !loop.tell(input) && !(input instanceof FromAfar)) {
            loop.tellSurely(input);
        }
    }

    private final class Inbox implements CoreInbox {

        @Override
        public boolean offer(StateInput input) {
            return loop.offer(input);
        }

        @Override
        public void tell(StateInput input) {
            StateEngine.this.tell(input);
        }

        @Override
        public void tellLater(StateInput input) {
            loop.tellSurely(input);
        }
    }

    /** Where the core is asked. */
    public CoreCalls core() {
        return calls;
    }

    public EventOutbox events() {
        return outbox;
    }

    public Publisher publisher() {
        return publisher;
    }

    public OwnPatches ownPatches() {
        return ownPatches;
    }

    public PatchQueue patchQueue() {
        return patchQueue;
    }

    public ReceiptHandler receipts() {
        return receiptHandler;
    }

    public ShardSource shards() {
        return shards;
    }

    public ServedStreams served() {
        return servedStreams;
    }

    int waitingInputs() {
        return loop.waiting();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        sources.close();
        prover.close();
        verifiers.close();
        farStreams.closeAll();
        patchQueue.close();
        publisher.close();
        content.close();
        loop.close();
        keeper.close();
    }
}
