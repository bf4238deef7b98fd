package org.nonos.mesh.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.patch.PatchDecoder;
import org.nonos.mesh.state.patch.RandomBytes;
import org.nonos.mesh.state.reuse.ChunkFinder;
import org.nonos.mesh.state.reuse.IndexPage;
import org.nonos.mesh.state.reuse.PreviousVersions;
import org.nonos.mesh.state.reuse.RollingChecksum;

/** State cores on the simulator's engine, with stand-ins for content files, circuits and gossip, all of one seed. */
public final class SimulatedMesh {

    public static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);

    public static final int GET_HAVE = 14;
    private static final long START_MILLIS = CYCLES.startMillis(1_000);

    /** Of receipts. */
    public long lifetimeCycles = 100;

    public final Random random;

    /** A way over a wire or to the disk takes 5 ms, and less than this besides. */
    public int jitterMillis = 40;

    /** A way over a wire takes this much longer. */
    public int latencyMillis;

    public final List<Node> nodes = new ArrayList<>();
    public boolean gossip = true;
    public final VirtualTime time = new VirtualTime();
    private final Map<Long, Stream> streams = new HashMap<>();

    private long streamNumbers;
    private boolean jitters = true;

    private final Map<Bytes32, ShardTree> trees = new HashMap<>();

    /** What somebody asks who does not care for the answer. */
    public static StateInput.Fetch fetch(Bytes32 capsule, FetchOptions options) {
        return new StateInput.Fetch(capsule, options, reply -> true);
    }

    public static StateInput.Fetch fetch(Bytes32 capsule) {
        return fetch(capsule, FetchOptions.DEFAULT);
    }

    /** Where a generation's chunks lie. */
    public record Place(Bytes32 capsule, int generation) {}

    /** A node's replies pass through this before they reach the wire of their stream. */
    public interface Uplink {
        void send(long stream, int bytes, Runnable sent);
    }

    /** Keys come from a generator of their own, so that one more key does not change the other choices of a seeded run. */
    private static final class CoreRandom extends Random {
        private static final long serialVersionUID = 1L;
        private final Random keys;

        CoreRandom(long seed) {
            super(seed);
            keys = new Random(~seed);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            keys.nextBytes(bytes);
        }
    }

    private record Stream(Node from, long session, Node to, SimulatedWire forth, SimulatedWire back) {}

    public SimulatedMesh(long seed, int size) {
        random = new Random(seed);
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(i));
        }
    }

    /** One node: its key, what its store and disk hold, and its core, which may be restarted. */
    public final class Node {
        public final IdentityKey key;
        public final SimulatedHost host = new SimulatedHost(time, START_MILLIS);
        public final SimulatedDisk store = new SimulatedDisk(0);
        public final Map<Place, List<byte[]>> disk = new HashMap<>();

        /** Chunks that were copied from a previous version, by capsule and index. */
        private final Map<Bytes32, Map<Integer, byte[]>> reused = new HashMap<>();

        /** Manifests that lie beside content. */
        public final Map<Bytes32, byte[]> beside = new HashMap<>();

        private final Map<Bytes32, byte[]> proofsBeside = new HashMap<>();

        /** The node attaches this to its publications, whether or not it is valid. */
        public Optional<AttachedProof> attaches = Optional.empty();

        /** How long the comparison of a capsule with its proof takes. */
        public long hashMillis = 10;

        public final Map<Node, SimulatedWire> links = new LinkedHashMap<>();
        public final List<StateEffect> seen = new ArrayList<>();
        public final List<Object> answers = new ArrayList<>();
        public UnaryOperator<byte[]> liar = UnaryOperator.identity();
        public Consumer<byte[]> onReply = _ -> {};
        public boolean silent;
        /** The node gives this version to its publications. */
        public String version = "1";

        /** The node makes its publications private. */
        public boolean publishesPrivately;

        public Uplink uplink = (_, _, sent) -> sent.run();

        /** Searching a previous version, or applying patches, takes this long. */
        public long searchMillis = 100;

        /** The check of what a fetch has stored takes this long. */
        public long findMillis;

        public Predicate<Bytes32> hasRoom = _ -> true;

        /** The content may take this much of the disk. When a fetch needs more, the core is asked to evict, as in the shell. */
        public long roomBytes = Long.MAX_VALUE;

        /** Whether {@link #roomBytes} is the operator's quota, and not merely the size of the disk. */
        public boolean hasQuota;

        private long cacheLimitBytes = Long.MAX_VALUE;
        private final Map<String, StoredContent> reserved = new HashMap<>();

        /** Ids of the transfers for which room is reserved. */
        public final Set<String> reservations = new HashSet<>();

        /** Then nothing gets signed. */
        public boolean gatewayAway;

        /** Sessions on which nothing comes any more, though they stand. */
        public final Set<Long> stalled = new HashSet<>();

        /** Sessions of legs in the order in which they were opened. */
        public final List<Long> legSessions = new ArrayList<>();

        /** All relays that routing knows: every circuit goes through those of them that are not to be avoided. */
        public final List<NodeId> relays = new ArrayList<>();

        /** As many circuits as routing finds for this node. */
        public int circuitsAtOnce = Integer.MAX_VALUE;

        /** Software of before: it proves its publications as one of a ring, and never under its name. */
        public boolean hidesPublications;

        /** Software of before: it understands no message above this type. */
        public int lastRequestType = Integer.MAX_VALUE;

        public Limits limits = Limits.defaults();
        public Timing timing = Timing.defaults();
        public final FakeReceipts receipts = new FakeReceipts();
        public StateCore core;

        private SimulatedProcess process;
        private SimulatedLoop<StateInput, StateEffect> loop;

        /** Added to what its core reads of the steady clock. */
        public long steadyOffsetMillis;

        Node(int number) {
            byte[] seed = new byte[32];
            Arrays.fill(seed, (byte) (number + 1));
            key = new IdentityKey(seed);
            start();
        }

        private void start() {
            process = host.start();
            core = new StateCore(
                    key.nodeId(),
                    limits,
                    timing,
                    CYCLES,
                    receipts,
                    store,
                    new CoreRandom(random.nextLong()),
                    host.clocks().wallMillis());
            loop = new SimulatedLoop<>(
                    (input, clocks, out) -> core.step(
                            input,
                            new Clocks(clocks.wallMillis(), clocks.steadyMicros() + 1_000 * steadyOffsetMillis),
                            out),
                    store,
                    process,
                    this::carryOut);
        }

        public void setClockAhead(long millis) {
            host.moveClock(now() + millis - host.clocks().wallMillis());
        }

        public void restart() {
            reservations.clear();
            streams.values().removeIf(stream -> stream.from() == this || stream.to() == this);
            start();
            store.rows(Tables.RESTORED).forEach(row -> core.restore(row.table(), row.key(), row.value()));
            if (cacheLimitBytes != Long.MAX_VALUE) {
                limitCache(cacheLimitBytes);
            }
            links.keySet().forEach(peer -> step(new StateInput.LinkUp(peer.id())));
        }

        /** Sets the cache's limit, which also holds after a restart. */
        public void limitCache(long bytes) {
            cacheLimitBytes = bytes;
            step(new StateInput.LimitCache(bytes));
        }

        /** Returns the size of each capsule's content on the disk, whole or not. */
        public Map<Bytes32, Long> files() {
            Map<Bytes32, Long> files = new TreeMap<>();
            disk.forEach((place, chunks) -> files.merge(
                    place.capsule(),
                    chunks.stream().mapToLong(chunk -> chunk.length).sum(),
                    Long::sum));
            return files;
        }

        public long usedBytes() {
            return files().values().stream().mapToLong(Long::longValue).sum();
        }

        private void reserve(StateEffect.ReserveRoom wanted) {
            Eviction outcome = hasRoom.test(wanted.capsuleId()) ? makeRoom(wanted) : Eviction.LATER;
            if (outcome == Eviction.IMPOSSIBLE) {
                step(new StateInput.StoringFailed(wanted.transferId(), FailureCause.ROOM, "There is no room."));
                return;
            }
            if (outcome == Eviction.DONE) {
                reservations.add(wanted.transferId());
                reserved.put(wanted.transferId(), new StoredContent(wanted.capsuleId(), wanted.bytes(), 0));
            }
            step(new StateInput.RoomAnswered(wanted.transferId(), reservations.contains(wanted.transferId())));
        }

        private Eviction makeRoom(StateEffect.ReserveRoom wanted) {
            reserved.keySet().retainAll(reservations);
            Map<Bytes32, Long> others = files();
            reserved.values().forEach(whole -> others.put(whole.capsuleId(), whole.bytes()));
            others.remove(wanted.capsuleId());
            long missing = others.values().stream().mapToLong(Long::longValue).sum() + wanted.bytes() - roomBytes;
            List<StoredContent> files = others.entrySet().stream()
                    .map(file -> new StoredContent(file.getKey(), file.getValue(), 0))
                    .toList();
            return missing <= 0
                    ? Eviction.DONE
                    : ask(ask ->
                            new StateInput.MakeRoom(missing, hasQuota, Optional.of(wanted.capsuleId()), files, ask));
        }

        public NodeId id() {
            return key.nodeId();
        }

        public void step(StateInput input) {
            loop.tell(input);
        }

        public <A> A ask(Function<Ask<A>, StateInput> question) {
            List<A> heard = new ArrayList<>();
            step(question.apply(heard::add));
            return heard.getLast();
        }

        public RootsInfo roots() {
            return ask(StateInput.AskRoots::new);
        }

        public TransferInfo transfer() {
            return ask(StateInput.AskTransfers::new).getFirst();
        }

        public int transferCount() {
            return ask(StateInput.AskTransfers::new).size();
        }

        public Reply<CapsuleInfo> capsule(Bytes32 capsule) {
            return ask(ask -> new StateInput.AskCapsule(capsule, ask));
        }

        public CapsuleInfo known(Bytes32 capsule) {
            return ((Reply.Given<CapsuleInfo>) capsule(capsule)).answer();
        }

        public boolean holds(Bytes32 capsule) {
            return capsule(capsule) instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info) && info.held();
        }

        public List<byte[]> stored(String table) {
            return store.rows(List.of(table)).stream().map(Write::value).toList();
        }

        public List<byte[]> storedReceipts() {
            return storedRecords(CatalogueTables.RECEIPTS);
        }

        /** Returns the encoded records in one of {@link CatalogueTables#RECORDS}. A manifest follows the time at which it was stored. */
        public List<byte[]> storedRecords(String table) {
            return store.rows(List.of(table)).stream()
                    .flatMap(row -> CatalogueTables.unindexed(table, row.key(), row.value()).stream())
                    .map(Write::value)
                    .toList();
        }

        public void loseTable(String table) {
            store.restore(store.rows().stream()
                    .filter(row -> !row.table().equals(table))
                    .toList());
        }

        /** What the shell does beside the core, in any order. */
        private void later(Runnable action) {
            process.after(delayMicros(), action);
        }

        private void carryOut(StateEffect effect) {
            if (effect instanceof StateEffect.Observe
                    || effect instanceof StateEffect.Accuse
                    || effect instanceof StateEffect.DoubleSignalled
                    || effect instanceof StateEffect.Gossip
                    || effect instanceof StateEffect.Penalise
                    || effect instanceof StateEffect.Refused
                    || effect instanceof StateEffect.Counted
                    || effect instanceof StateEffect.Advertise
                    || effect instanceof StateEffect.IssueSeeded
                    || effect instanceof StateEffect.IssuePublished
                    || effect instanceof StateEffect.SendFrame
                    || effect instanceof StateEffect.SendRequest
                    || effect instanceof StateEffect.StoreGeneration
                    || effect instanceof StateEffect.OpenLegs
                    || effect instanceof StateEffect.ContentWaits
                    || effect instanceof StateEffect.Condition) {
                seen.add(effect);
            }
            switch (effect) {
                case StateEffect.Answer<?> answer -> {
                    answers.add(answer.answer());
                    answer.deliver();
                }
                case StateEffect.SendFrame frame ->
                    links.forEach((peer, wire) -> {
                        if (frame.peer().map(peer.id()::equals).orElse(true)) {
                            wire.send(
                                    frame.payload().length,
                                    () -> peer.step(new StateInput.FrameIn(id(), frame.message(), frame.payload())));
                        }
                    });
                case StateEffect.Gossip item -> {
                    if (gossip) {
                        // Items take ways of their own, and overtake each other.
                        links.keySet()
                                .forEach(peer -> wire().send(
                                                item.payload().length,
                                                () -> peer.step(new StateInput.Gossiped(
                                                        item.kind(), item.payload(), Optional.of(id()), false))));
                    }
                }
                case StateEffect.OpenSession(long session, NodeId peer) -> open(session, peer, List.of());
                case StateEffect.OpenLegs(List<StateEffect.LegOpening> legs, List<NodeId> avoid, var _, var _) ->
                    legs.forEach(leg -> {
                        legSessions.add(leg.session());
                        // A dial gets no answer here, so a direct leg needs a link.
                        if (!leg.direct() || links.containsKey(node(leg.holder()))) {
                            open(leg.session(), leg.holder(), leg.direct() ? relays : avoid);
                        }
                    });
                case StateEffect.SendRequest(long session, byte[] message) -> request(session, message);
                case StateEffect.CloseSession(long session) -> close(session);
                case StateEffect.ServeReply(long stream, byte[] message) -> {
                    onReply.accept(message);
                    reply(stream, message);
                }
                case StateEffect.ServeShard wanted -> later(() -> serveShard(wanted));
                case StateEffect.ServeIndex wanted -> later(() -> serveIndex(wanted));
                case StateEffect.ApplyPatches wanted -> process.after(1_000 * searchMillis, () -> step(apply(wanted)));
                case StateEffect.ReuseChunks wanted -> reuse(wanted);
                case StateEffect.FindGenerations(String transfer, Bytes32 capsule, ShardLayout layout) -> {
                    BitSet present = new BitSet();
                    for (int i = 0; i < layout.generations(); i++) {
                        present.set(i, isRecorded(capsule, i) && disk.containsKey(new Place(capsule, i)));
                    }
                    process.after(
                            1_000 * findMillis + delayMicros(),
                            () -> step(new StateInput.GenerationsFound(transfer, present)));
                }
                case StateEffect.ReserveRoom wanted -> process.after(0, () -> reserve(wanted));
                case StateEffect.ReleaseRoom(String transfer) -> reservations.remove(transfer);
                case StateEffect.DeleteContent(Bytes32 capsule) -> {
                    disk.keySet().removeIf(place -> place.capsule().equals(capsule));
                    reused.remove(capsule);
                    beside.remove(capsule);
                    proofsBeside.remove(capsule);
                }
                case StateEffect.StoreGeneration stored -> {
                    write(stored.capsuleId(), stored.layout(), stored.generation(), stored.chunks());
                    later(() ->
                            step(new StateInput.GenerationsStored(stored.transferId(), List.of(stored.generation()))));
                }
                case StateEffect.SignSwarmOffer wanted ->
                    later(() -> step(gatewayAway ? wanted.unsigned() : wanted.signedBy(key)));
                case StateEffect.SignHolder wanted ->
                    later(() -> step(gatewayAway ? wanted.unsigned() : wanted.signedBy(key)));
                case StateEffect.IssuePublished(Bytes32 capsule, long cycle, Bytes32 ignored) -> {
                    if (!hidesPublications) {
                        later(() -> step(new StateInput.ReceiptIssued(
                                FakeReceipts.published(id(), capsule, cycle, cycle + lifetimeCycles))));
                    }
                }
                case StateEffect.Verify it ->
                    process.after(0, () -> step(it.work().get()));
                case StateEffect.KeepManifest(Manifest manifest) -> beside.put(manifest.capsuleId(), manifest.encode());
                case StateEffect.KeepProof proof ->
                    proofsBeside.put(proof.capsuleId(), proof.receipt().encode());
                case StateEffect.HashContent(Manifest manifest) -> {
                    Bytes32 hash = Hashes.sha256(content(
                            manifest.capsuleId(), (int) manifest.description().length()));
                    process.after(
                            1_000 * hashMillis, () -> step(new StateInput.ContentHashed(manifest, Optional.of(hash))));
                }
                case StateEffect.CheckContent(Manifest manifest) -> {
                    List<List<Bytes32>> hashes = hashesOnDisk(manifest);
                    later(() -> step(new StateInput.ContentChecked(manifest.capsuleId(), hashes)));
                }
                default -> {}
            }
        }

        private List<List<Bytes32>> hashesOnDisk(Manifest manifest) {
            ShardLayout layout = manifest.description().layout();
            List<List<Bytes32>> hashes = new ArrayList<>();
            for (int i = 0; i < layout.generations(); i++) {
                List<byte[]> chunks = disk.get(new Place(manifest.capsuleId(), i));
                if (chunks == null) {
                    return List.of();
                }
                hashes.add(ShardLayout.hashes(layout.shards(i, chunks)));
            }
            return List.copyOf(hashes);
        }

        /** Starts again without records, as where their file was deleted; content and what lies beside it are there. */
        public void loseRecords() {
            store.restore(List.of());
            restart();
            step(new StateInput.ContentFound(disk.keySet().stream()
                    .map(Place::capsule)
                    .distinct()
                    .map(capsule -> new StateInput.ContentFile(
                            capsule,
                            Optional.ofNullable(beside.get(capsule)),
                            Optional.ofNullable(proofsBeside.get(capsule)),
                            false))
                    .toList()));
            step(new StateInput.ContentListed(true));
        }

        private boolean isRecorded(Bytes32 capsule, int generation) {
            return store.get(Tables.GENERATION, Tables.generationKey(capsule, generation))
                    .isPresent();
        }

        private List<Bytes32> hashes(Bytes32 capsule, int generation) {
            return Tables.readGeneration(store.get(Tables.GENERATION, Tables.generationKey(capsule, generation))
                    .orElseThrow());
        }

        private void serveShard(StateEffect.ServeShard wanted) {
            ShardLayout layout = wanted.layout();
            List<byte[]> chunks = disk.get(new Place(wanted.capsuleId(), wanted.generation()));
            if (chunks == null) {
                int chunk = layout.firstChunkOf(wanted.generation());
                later(() -> step(new StateInput.ChunkDamaged(wanted.capsuleId(), chunk)));
                reply(
                        wanted.stream(),
                        StreamCodec.encode(
                                new StreamMessage.Refused(wanted.request(), StreamMessage.Refusal.NOT_HELD)));
                return;
            }
            List<Bytes32> neighbours = new ArrayList<>(hashes(wanted.capsuleId(), wanted.generation()));
            neighbours.remove(wanted.shard());
            List<Bytes32> path = wanted.path()
                    .orElseGet(() -> trees.computeIfAbsent(wanted.capsuleId(), capsule -> tree(capsule, layout))
                            .path(wanted.generation()));
            int shard = wanted.shard();
            reply(
                    wanted.stream(),
                    StreamCodec.encode(new StreamMessage.Shard(
                            wanted.request(),
                            neighbours,
                            path,
                            shard < chunks.size()
                                    ? chunks.get(shard)
                                    : layout.shards(wanted.generation(), chunks).get(shard),
                            TransferShape.ANSWER_BYTES)));
        }

        private void serveIndex(StateEffect.ServeIndex wanted) {
            Bytes32 capsule = wanted.capsuleId();
            IndexPage page = new IndexPage(wanted.layout(), wanted.page());
            long[] checksums = page.generations().stream()
                    .flatMap(generation -> disk.get(new Place(capsule, generation)).stream())
                    .mapToLong(RollingChecksum::of)
                    .toArray();
            List<List<Bytes32>> hashes = page.generations().stream()
                    .map(generation -> hashes(capsule, generation))
                    .toList();
            reply(
                    wanted.stream(),
                    StreamCodec.encode(
                            page.answer(wanted.request(), hashes, checksums, tree(capsule, wanted.layout()))));
        }

        private StateInput apply(StateEffect.ApplyPatches wanted) {
            byte[] content = wanted.baseId().map(this::content).orElse(new byte[0]);
            for (StateEffect.PatchStep step : wanted.steps()) {
                ByteArrayOutputStream result = new ByteArrayOutputStream();
                try {
                    if (PatchDecoder.apply(
                                    RandomBytes.of(content),
                                    new ByteArrayInputStream(content(step.patchId())),
                                    step.layout().length(),
                                    result)
                            .isPresent()) {
                        return new StateInput.PatchesFailed(wanted.transferId(), "malformed");
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                content = result.toByteArray();
            }
            Bytes32 target = wanted.steps().getLast().resultId();
            ShardLayout layout = wanted.steps().getLast().layout();
            for (int i = 0; i < layout.generations(); i++) {
                int from = (int) layout.offsetOf(i);
                disk.put(
                        new Place(target, i),
                        layout.split(i, Arrays.copyOfRange(content, from, from + layout.bytesOf(i))));
            }
            return new StateInput.PatchesApplied(
                    wanted.transferId(), hashesOnDisk(known(target).manifest()));
        }

        /** Returns all that the disk has of a capsule. */
        public byte[] content(Bytes32 capsule) {
            return content(capsule, files().getOrDefault(capsule, 0L).intValue());
        }

        private void reuse(StateEffect.ReuseChunks wanted) {
            ShardLayout layout = wanted.layout();
            byte[] previous = content(wanted.previousId(), (int) wanted.previousBytes());
            Map<Integer, byte[]> found =
                    PreviousVersions.search(new ChunkFinder(layout, wanted.missing(), previous.length), previous);
            reused.put(wanted.capsuleId(), found);
            for (int generation = 0; generation < layout.generations(); generation++) {
                write(
                        wanted.capsuleId(),
                        layout,
                        generation,
                        Collections.nCopies(layout.chunksOf(generation), new byte[0]));
            }
            BitSet chunks = new BitSet();
            found.keySet().forEach(chunks::set);
            process.after(1_000 * searchMillis, () -> step(new StateInput.ChunksReused(wanted.transferId(), chunks)));
        }

        /** Keeps the generation if reused chunks fill all of its empty places. */
        private void write(Bytes32 capsule, ShardLayout layout, int generation, List<byte[]> given) {
            Map<Integer, byte[]> copied = reused.getOrDefault(capsule, Map.of());
            List<byte[]> chunks = IntStream.range(0, given.size())
                    .mapToObj(i -> copied.getOrDefault(layout.firstChunkOf(generation) + i, given.get(i)))
                    .toList();
            if (chunks.stream().allMatch(chunk -> chunk.length > 0)) {
                disk.put(new Place(capsule, generation), chunks);
            }
        }

        private ShardTree tree(Bytes32 capsule, ShardLayout layout) {
            List<Bytes32> leaves = new ArrayList<>();
            for (int i = 0; i < layout.generations(); i++) {
                leaves.add(ShardTree.leaf(hashes(capsule, i)));
            }
            return new ShardTree(leaves);
        }

        private void open(long session, NodeId peer, List<NodeId> avoid) {
            Node to = node(peer);
            long standing = streams.values().stream()
                    .filter(stream -> stream.from() == this)
                    .count();
            if (!reaches(this, to) || standing >= circuitsAtOnce) {
                later(() -> step(new StateInput.SessionEnded(session, "no circuit to the destination")));
                return;
            }
            streamNumbers++;
            streams.put(streamNumbers, new Stream(this, session, to, wire(), wire()));
            List<NodeId> path = new ArrayList<>(relays);
            path.removeAll(avoid);
            path.add(to.id());
            Way way = new Way(path, path.size() == 1 ? "1 hop" : path.size() + " hops", 0);
            later(() -> step(new StateInput.SessionOpened(session, way)));
        }

        private void close(long session) {
            new HashMap<>(streams).forEach((number, stream) -> {
                if (stream.from() == this && stream.session() == session) {
                    streams.remove(number);
                    sendWithoutJitter(stream.forth(), 1, () -> stream.to().step(new StateInput.ServeEnded(number)));
                }
            });
        }

        /** A circuit breaks: this node hears of it, the far one does not. */
        public void breakLeg(long session) {
            streams.values().removeIf(stream -> stream.from() == this && stream.session() == session);
            step(new StateInput.SessionEnded(session, "the circuit broke"));
        }

        private void request(long session, byte[] message) {
            streams.forEach((number, stream) -> {
                if (stream.from() == this && stream.session() == session) {
                    send(stream.forth(), message, () -> {
                        if (reaches(stream.from(), stream.to())) {
                            stream.to().serve(number, message);
                        }
                    });
                }
            });
        }

        private void serve(long stream, byte[] message) {
            if (message[0] <= lastRequestType) {
                step(new StateInput.ServeRequest(stream, message));
            } else {
                reply(
                        stream,
                        StreamCodec.encode(new StreamMessage.Refused(
                                StreamCodec.requestOf(message), StreamMessage.Refusal.NOT_UNDERSTOOD)));
            }
        }

        /** How many requests of a type it has sent. */
        public long requests(int type) {
            return seen.stream()
                    .filter(effect ->
                            effect instanceof StateEffect.SendRequest(long _, byte[] message) && message[0] == type)
                    .count();
        }

        private void reply(long number, byte[] message) {
            Stream stream = streams.get(number);
            if (stream != null && !silent && !stream.from().stalled.contains(stream.session())) {
                byte[] said = liar.apply(message);
                Runnable arrival = () -> {
                    if (stream.equals(streams.get(number)) && reaches(stream.from(), stream.to())) {
                        stream.from().step(new StateInput.SessionReply(stream.session(), said));
                    }
                };
                uplink.send(number, said.length, () -> send(stream.back(), said, arrival));
            }
        }

        /** Publishes content as the service does; the capsule's id. */
        public Bytes32 publish(String name, byte[] content) {
            return publish(name, content, Coding.FOUR_PLUS_TWO);
        }

        public Bytes32 publish(String name, byte[] content, Coding coding) {
            ShardLayout layout = new ShardLayout(content.length, coding);
            List<List<byte[]>> chunks = new ArrayList<>();
            List<List<Bytes32>> hashes = new ArrayList<>();
            for (int i = 0; i < layout.generations(); i++) {
                int from = (int) layout.offsetOf(i);
                chunks.add(layout.split(i, Arrays.copyOfRange(content, from, from + layout.bytesOf(i))));
                hashes.add(ShardLayout.hashes(layout.shards(i, chunks.getLast())));
            }
            Manifest manifest = manifest(name, content.length, coding, hashes);
            for (int i = 0; i < chunks.size(); i++) {
                disk.put(new Place(manifest.capsuleId(), i), chunks.get(i));
            }
            step(publication(manifest, hashes));
            return manifest.capsuleId();
        }

        /** Of any size: all generations are the same 256 KiB in memory. */
        public Bytes32 publishZeros(int generations) {
            ShardLayout layout = new ShardLayout(4L * ShardLayout.CHUNK_BYTES * generations, Coding.FOUR_PLUS_TWO);
            List<byte[]> chunks = Collections.nCopies(4, new byte[ShardLayout.CHUNK_BYTES]);
            List<List<Bytes32>> hashes = Collections.nCopies(generations, ShardLayout.hashes(layout.shards(0, chunks)));
            Manifest manifest = manifest("zeros", layout.length(), hashes);
            IntStream.range(0, generations).forEach(i -> disk.put(new Place(manifest.capsuleId(), i), chunks));
            step(publication(manifest, hashes));
            return manifest.capsuleId();
        }

        /** The answer to a reader's request for its next generation. */
        public Reply<List<byte[]>> readRange(long read) {
            for (int tick = 0; tick < 3_000; tick++) {
                List<Reply<List<byte[]>>> heard = new ArrayList<>();
                step(new StateInput.ReadRange(read, heard::add));
                run(200);
                if (!heard.getFirst().equals(Reply.given(List.of()))) {
                    return heard.getFirst();
                }
            }
            throw new AssertionError("the read neither goes on nor fails");
        }

        /** The content of a capsule as it lies on the disk. */
        public byte[] content(Bytes32 capsule, int length) {
            ByteArrayOutputStream content = new ByteArrayOutputStream(length);
            for (int i = 0; content.size() < length; i++) {
                disk.get(new Place(capsule, i)).forEach(content::writeBytes);
            }
            return content.toByteArray();
        }

        public Manifest manifest(String name, long length, List<List<Bytes32>> generations) {
            return manifest(name, length, Coding.FOUR_PLUS_TWO, generations);
        }

        Manifest manifest(String name, long length, Coding coding, List<List<Bytes32>> generations) {
            Bytes32 root =
                    new ShardTree(generations.stream().map(ShardTree::leaf).toList()).root();
            return Manifest.sign(
                    SampleRecords.capsule(id())
                            .publishedCycle(CYCLES.cycleAt(now()))
                            .length(length)
                            .coding(coding)
                            .shardRoot(root)
                            .requiredProofs(
                                    attaches.isEmpty()
                                            ? List.of(FakeReceipts.PUBLISHED)
                                            : List.of(FakeReceipts.PUBLISHED, ReceiptKind.PROVED.wireNumber()))
                            .name(name)
                            .version(version)
                            .isPrivate(publishesPrivately)
                            .build(),
                    key);
        }

        public StateInput.Publish publication(Manifest manifest, List<List<Bytes32>> generations) {
            long cycle = CYCLES.cycleAt(now());
            return new StateInput.Publish(
                    manifest,
                    generations,
                    hidesPublications
                            ? FakeReceipts.inSlot(
                                    manifest.capsuleId(), manifest.capsuleId(), cycle, cycle + lifetimeCycles)
                            : FakeReceipts.published(id(), manifest.capsuleId(), cycle, cycle + lifetimeCycles),
                    Holder.sign(manifest.capsuleId(), cycle, cycle + 1_440, key),
                    attaches.map(proof -> ProvedReceipt.sign(manifest, proof, key)),
                    reply -> true);
        }

        /** What it has held against others in ways that they can see. */
        public List<StateEffect> complaints() {
            return seen.stream()
                    .filter(e -> e instanceof StateEffect.Accuse || e instanceof StateEffect.Penalise)
                    .toList();
        }

        public long observed(String reason) {
            return seen.stream()
                    .filter(e ->
                            e instanceof StateEffect.Observe o && o.reason().equals(reason))
                    .count();
        }
    }

    private final Set<Set<Node>> cuts = new HashSet<>();

    private boolean reaches(Node a, Node b) {
        return a.host.isAlive() && b.host.isAlive() && !cuts.contains(Set.of(a, b));
    }

    /** The number by which the node that opened a stream knows it. */
    public long sessionOf(long stream) {
        return streams.get(stream).session();
    }

    public Node node(NodeId id) {
        return nodes.stream().filter(n -> n.id().equals(id)).findFirst().orElseThrow();
    }

    public void link(Node a, Node b) {
        cuts.remove(Set.of(a, b));
        if (!a.links.containsKey(b)) {
            a.links.put(b, wire());
            b.links.put(a, wire());
            a.step(new StateInput.LinkUp(b.id()));
            b.step(new StateInput.LinkUp(a.id()));
        }
    }

    public void cut(Node a, Node b) {
        cuts.add(Set.of(a, b));
        if (a.links.containsKey(b)) {
            a.links.remove(b).cut();
            b.links.remove(a).cut();
            a.step(new StateInput.LinkDown(b.id()));
            b.step(new StateInput.LinkDown(a.id()));
        }
    }

    public void linkAll() {
        for (Node a : nodes) {
            for (Node b : nodes) {
                if (a != b) {
                    link(a, b);
                }
            }
        }
    }

    private SimulatedWire wire() {
        return new SimulatedWire(time, () -> 1_000L * latencyMillis + delayMicros());
    }

    /** GET_HAVE and HAVE draw no jitter, so a lone fetch meets the same delays as one of release 0.3.0 with the same seed. */
    private void send(SimulatedWire wire, byte[] message, Runnable arrival) {
        if (message.length > 0 && (message[0] & 0x7f) == GET_HAVE) {
            sendWithoutJitter(wire, message.length, arrival);
        } else {
            wire.send(message.length, arrival);
        }
    }

    private void sendWithoutJitter(SimulatedWire wire, int bytes, Runnable arrival) {
        jitters = false;
        wire.send(bytes, arrival);
        jitters = true;
    }

    private long delayMicros() {
        return 1_000L * (5 + (jitters ? random.nextInt(jitterMillis) : 0));
    }

    /** The true time of day. */
    public long now() {
        return START_MILLIS + time.nowMillis();
    }

    /** Lets virtual time pass; every node ticks five times a second. */
    public void run(long millis) {
        run(millis, 200);
    }

    /** The same for days in which little happens: every node ticks once a cycle. */
    public void runDays(int days) {
        run(days * 86_400_000L, CYCLES.lengthMillis());
    }

    private void run(long millis, long tickMillis) {
        for (long passed = 0; passed < millis; passed += tickMillis) {
            time.passMillis(tickMillis);
            nodes.forEach(node -> node.step(new StateInput.Tick()));
        }
    }

    public boolean agree() {
        return nodes.stream()
                        .filter(n -> n.host.isAlive())
                        .map(n -> n.roots().roots())
                        .distinct()
                        .count()
                == 1;
    }
}
