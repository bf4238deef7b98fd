package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.time.AnchorChain;

/**
 * The lookups that run, and the fetches that wait for one. They ask a capsule's storers, never a linked peer for being one: it
 * could guess who is fetching.
 */
public final class Lookups {

    static final int MOST = 16;

    private static final int MOST_WAITING = 256;
    private static final int HOLDERS_ASKED = 2;
    private static final int MOST_DRAWS = 32;

    /** A follow asks for a manifest and then fetches, and one lookup serves both. */
    private static final long FRESH_MILLIS = 5_000;

    /** Each further node needs another circuit. After lookups that nobody has answered, the next ones therefore widen more slowly. */
    private static final Backoff WIDENING = new Backoff(1_500, 4_000);

    private static final String SLOW_HOLDER =
            "The node that has this release has not answered yet, and its line may be slow; try again in ten seconds.";

    private final NodeId self;
    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final Sessions sessions;
    private final AnchorChain cycles;
    private final RandomGenerator random;
    private final Map<Bytes32, Lookup> running = new LinkedHashMap<>();

    /** Counts the unanswered lookups in a row. Public and unlisted lookups count apart, so that neither shows in the other. */
    private final Map<Boolean, Integer> unanswered = new HashMap<>();

    private final Map<Bytes32, Long> freshUntilMillis = new BoundedMap<>(MOST_WAITING);
    private final List<StateInput.NeedsManifest<?>> waiting = new ArrayList<>();

    public Lookups(
            NodeId self,
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            AnchorChain cycles,
            RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.intake = intake;
        this.sessions = sessions;
        this.cycles = cycles;
        this.random = random;
    }

    /** Returns whether the request needs records that this node lacks, and there is somebody to ask. */
    public boolean mayFind(StateInput.NeedsManifest<?> request, long nowMillis) {
        Bytes32 id = request.capsuleId();
        if (!catalogue.isPrivate(id)) {
            return catalogue.manifest(id) == null && !catalogue.storers().all().isEmpty();
        }
        if (catalogue.access().key(id).isEmpty()) {
            return false;
        }
        // Gossip brings no news of a private capsule's patches, so each fetch asks for them.
        return catalogue.manifest(id) == null
                || (request instanceof StateInput.Fetch
                        && (catalogue.holds(id)
                                ? request.announced()
                                        && catalogue.access().keys(id).isEmpty()
                                : nowMillis >= freshUntilMillis.getOrDefault(id, Long.MIN_VALUE)));
    }

    /** The fetch comes back out of {@link #tick}, unless it is refused here. */
    public <A> void findManifest(StateInput.NeedsManifest<A> fetch, long nowMillis, Effects<StateEffect> out) {
        boolean announced = fetch.announced();
        Bytes32 id = fetch.capsuleId();
        Optional<AccessKey> key =
                catalogue.access().hint(id).or(() -> catalogue.access().key(id));
        if (waiting.size() < MOST_WAITING && start(id, key, announced, Set.of(self), nowMillis)) {
            waiting.add(fetch);
        } else {
            refuse(fetch, Reply.Why.BUSY, "Too many capsules are being looked for; try again in ten seconds.", out);
        }
    }

    /**
     * Offers are in no tree, so a node lacks those made while it was away. A small mesh has no storers; its servers and holders of other capsules
     * are asked there.
     *
     * @return false where too many lookups run
     */
    boolean findHolders(Bytes32 capsuleId, boolean announced, Set<NodeId> failed, long nowMillis) {
        Set<NodeId> without = new HashSet<>(failed);
        without.add(self);
        return start(capsuleId, catalogue.access().key(capsuleId), announced, without, nowMillis);
    }

    private boolean start(
            Bytes32 capsuleId, Optional<AccessKey> key, boolean announced, Set<NodeId> without, long nowMillis) {
        if (running.size() < MOST && !running.containsKey(capsuleId)) {
            catalogue.use(capsuleId);
            long pauseMillis = WIDENING.pauseMillis(unanswered.getOrDefault(announced, 0));
            Optional<AccessKey> needed = key.filter(_ -> catalogue.isPrivate(capsuleId));
            List<NodeId> nodes = needed.map(it -> holdersFirst(capsuleId, it, without))
                    .orElseGet(() -> storersOf(capsuleId, without));
            running.put(
                    capsuleId,
                    new Lookup(
                            capsuleId,
                            needed,
                            announced,
                            nodes,
                            without,
                            sessions,
                            intake.privately(),
                            pauseMillis,
                            nowMillis));
        }
        return running.containsKey(capsuleId);
    }

    private List<NodeId> storersOf(Bytes32 capsuleId, Set<NodeId> without) {
        List<NodeId> storers = catalogue.storers().draw(capsuleId, without, Lookup.MOST_ASKED, random);
        return storers.isEmpty() ? inPlaceOfStorers(without) : storers;
    }

    /** The node that the label names comes first, because it has all patches and strangers can add false offers. */
    private List<NodeId> holdersFirst(Bytes32 capsuleId, AccessKey key, Set<NodeId> without) {
        List<NodeId> holders = new ArrayList<>(catalogue.offering(capsuleId, cycles.current()));
        holders.removeAll(without);
        Collections.shuffle(holders, random);
        return Stream.of(
                        catalogue.access().source(capsuleId).stream().toList(),
                        holders.subList(0, Math.min(holders.size(), Lookup.MOST_ASKED)),
                        storersOf(key.alias(capsuleId), without))
                .flatMap(List::stream)
                .filter(node -> !without.contains(node))
                .distinct()
                .toList();
    }

    private List<NodeId> inPlaceOfStorers(Set<NodeId> without) {
        List<NodeId> servers = new ArrayList<>(catalogue.storers().substitutes());
        servers.removeAll(without);
        Collections.shuffle(servers, random);
        return Stream.concat(servers.stream().limit(Lookup.MOST_ASKED - HOLDERS_ASKED), anyHolders(without).stream())
                .distinct()
                .toList();
    }

    private List<NodeId> anyHolders(Set<NodeId> without) {
        return Stream.generate(this::anyHolder)
                .limit(MOST_DRAWS)
                .flatMap(Optional::stream)
                .filter(node -> !without.contains(node))
                .distinct()
                .limit(HOLDERS_ASKED)
                .toList();
    }

    private Optional<NodeId> anyHolder() {
        byte[] place = new byte[Bytes32.LENGTH];
        random.nextBytes(place);
        return catalogue.manifests().next(Bytes32.of(place)).map(manifest -> {
            List<NodeId> holders = catalogue.holders().offering(manifest.capsuleId(), cycles.current());
            return holders.isEmpty() ? manifest.description().publisher() : holders.get(random.nextInt(holders.size()));
        });
    }

    /** @return the fetches whose manifest has come, or will not come */
    public List<StateInput.NeedsManifest<?>> tick(long nowMillis, Effects<StateEffect> out) {
        if (isIdle()) {
            return List.of();
        }
        new LinkedHashMap<>(running).forEach((capsuleId, lookup) -> {
            if (!lookup.advance(nowMillis, out)) {
                running.remove(capsuleId);
                if (catalogue.manifest(capsuleId) == null) {
                    lookup.heldBack().ifPresent(why -> refuseWaiting(capsuleId, Reply.Why.NOT_HELD, why, out));
                    if (lookup.wasCutShort()) {
                        refuseWaiting(capsuleId, Reply.Why.BUSY, SLOW_HOLDER, out);
                    }
                }
                if (lookup.hasOpened()) {
                    freshUntilMillis.put(capsuleId, nowMillis + FRESH_MILLIS);
                }
                if (lookup.wasAnswered()) {
                    unanswered.remove(lookup.isAnnounced());
                } else {
                    unanswered.merge(lookup.isAnnounced(), 1, Integer::sum);
                }
                catalogue.release(capsuleId);
            }
        });
        List<StateInput.NeedsManifest<?>> decided = waiting.stream()
                .filter(fetch -> !running.containsKey(fetch.capsuleId())
                        || (catalogue.manifest(fetch.capsuleId()) != null && !catalogue.isPrivate(fetch.capsuleId())))
                .toList();
        waiting.removeAll(decided);
        return decided;
    }

    /** The capsule may well exist, so its askers must not hear that it is unknown. */
    private void refuseWaiting(Bytes32 capsuleId, Reply.Why why, String sentence, Effects<StateEffect> out) {
        List<StateInput.NeedsManifest<?>> refused =
                waiting.stream().filter(it -> it.capsuleId().equals(capsuleId)).toList();
        waiting.removeAll(refused);
        refused.forEach(request -> refuse(request, why, sentence, out));
    }

    private static <A> void refuse(
            StateInput.NeedsManifest<A> request, Reply.Why why, String sentence, Effects<StateEffect> out) {
        out.add(new StateEffect.Answer<>(request.ask(), Reply.refused(why, sentence)));
    }

    /** Ends the lookup of a capsule's holders, which can outlast the fetch that has begun it. */
    public void abandon(Bytes32 capsuleId, Effects<StateEffect> out) {
        Lookup lookup = catalogue.manifest(capsuleId) == null ? null : running.remove(capsuleId);
        if (lookup != null) {
            lookup.cancel(out);
            catalogue.release(capsuleId);
        }
    }

    boolean isRunning(Bytes32 capsuleId) {
        return running.containsKey(capsuleId);
    }

    public boolean isIdle() {
        return running.isEmpty();
    }
}
