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

    /** Each further node needs another circuit. After lookups that nobody has answered, the next ones therefore widen more slowly. */
    private static final Backoff WIDENING = new Backoff(1_500, 4_000);

    private final NodeId self;
    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final Sessions sessions;
    private final AnchorChain cycles;
    private final RandomGenerator random;
    private final Map<Bytes32, Lookup> running = new LinkedHashMap<>();

    /** Counts the unanswered lookups in a row. Public and unlisted lookups count apart, so that neither shows in the other. */
    private final Map<Boolean, Integer> unanswered = new HashMap<>();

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

    /** Whether the capsule is unknown here, and there is somebody to ask. */
    public boolean mayFind(Bytes32 capsuleId) {
        return catalogue.manifest(capsuleId) == null
                && !catalogue.storers().all().isEmpty();
    }

    /** The fetch comes back out of {@link #tick}, unless it is refused here. */
    public <A> void findManifest(StateInput.NeedsManifest<A> fetch, long nowMillis, Effects<StateEffect> out) {
        boolean announced = fetch.announced();
        if (waiting.size() < MOST_WAITING
                && start(fetch.capsuleId(), announced, storersOf(fetch.capsuleId(), Set.of(self)), nowMillis)) {
            waiting.add(fetch);
        } else {
            out.add(new StateEffect.Answer<>(
                    fetch.ask(),
                    Reply.refused(
                            Reply.Why.TOO_MANY, "Too many capsules are being looked for; try again in ten seconds.")));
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
        List<NodeId> storers = storersOf(capsuleId, without);
        return start(capsuleId, announced, storers.isEmpty() ? inPlaceOfStorers(without) : storers, nowMillis);
    }

    private boolean start(Bytes32 capsuleId, boolean announced, List<NodeId> nodes, long nowMillis) {
        if (running.size() < MOST && !running.containsKey(capsuleId)) {
            catalogue.use(capsuleId);
            long pauseMillis = WIDENING.pauseMillis(unanswered.getOrDefault(announced, 0));
            running.put(
                    capsuleId,
                    new Lookup(capsuleId, announced, nodes, sessions, intake.privately(), pauseMillis, nowMillis));
        }
        return running.containsKey(capsuleId);
    }

    private List<NodeId> storersOf(Bytes32 capsuleId, Set<NodeId> without) {
        return catalogue.storers().draw(capsuleId, without, Lookup.MOST_ASKED, random);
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
                if (lookup.wasAnswered()) {
                    unanswered.remove(lookup.isAnnounced());
                } else {
                    unanswered.merge(lookup.isAnnounced(), 1, Integer::sum);
                }
                catalogue.release(capsuleId);
            }
        });
        List<StateInput.NeedsManifest<?>> decided = waiting.stream()
                .filter(fetch ->
                        !running.containsKey(fetch.capsuleId()) || catalogue.manifest(fetch.capsuleId()) != null)
                .toList();
        waiting.removeAll(decided);
        return decided;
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
