package org.nonos.mesh.trust.ring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Knows the proof keys of nodes, proposes rings of them, keeps the valid rings that others propose, and chooses one
 * to prove with. Deterministic; one thread at a time.
 */
public final class RingProtocol {

    /** Root to {@link AcceptedRing}. */
    public static final String TABLE = "rings";

    /** The reason why a record is refused whose proposer did not sign it. */
    public static final String FORGED = "bad-signature";

    private static final int MAX_DECLINED = 1_024;

    private final RingSettings settings;
    private final Views views;
    private final ProofKeys keys;
    private final AcceptedRings accepted = new AcceptedRings();
    private final WaitingRings waiting;
    private final Proposer proposer;
    private final RingChoice choice;
    private final RingIntake intake;

    /** Epochs of the rings that have found no room in this epoch. Peers drop others, and would else hand these back without end. */
    private final Map<Bytes32, Long> declined = new NewestMap<>(MAX_DECLINED);

    private @Nullable NodeId self;
    private @Nullable Bytes32 announcedChoice;
    private boolean announcedCold;
    private boolean signing;
    private long changes;
    private long takenFromPeers;

    // What the last look at choice and proposal rested on.
    private boolean stale = true;
    private long seenLevelChanges;
    private long seenEpoch;
    private int unseenKeys;

    /**
     * Later rings were accepted while this node's clock ran ahead, or it runs behind now. They serve verifying; to prove
     * with them, or to tell others of them, would keep the current ones away until their time comes.
     */
    private long newestEpoch = Long.MAX_VALUE;

    public RingProtocol(RingSettings settings, KeyCheck check, Views views, RandomGenerator random) {
        this.settings = settings;
        this.views = views;
        this.keys = new ProofKeys(check, RingSettings.MAX_KEYS);
        this.choice = new RingChoice(keys, accepted, views);
        this.waiting = new WaitingRings(choice::level);
        this.intake = new RingIntake(
                new RingChecks(settings, accepted, this::isDeclined),
                check,
                node -> keys.find(node).or(() -> accepted.boundKeyOf(node)),
                waiting,
                this::take);
        this.proposer = new Proposer(settings, keys, accepted, choice, views, random);
    }

    /** A row of {@link #TABLE}; false when it cannot be read. */
    public boolean restore(byte[] value) {
        Optional<AcceptedRing> ring = AcceptedRing.decodeStored(value).asOptional();
        ring.filter(one -> accepted.size() < RingSettings.MAX_ACCEPTED).ifPresent(accepted::restore);
        return ring.isPresent();
    }

    public void identified(NodeId node, Effects<RingEffect> out) {
        self = node;
        choice.identified(node);
        choice.choose(newestEpoch);
        stale = true;
        changed(out);
    }

    public void verified(VerifiedNodes nodes) {
        stale |= keys.verified().isEmpty() != nodes.isEmpty();
        keys.verified(nodes);
    }

    /** A link has come up. */
    public void linked(long steadyMillis) {
        proposer.linked(steadyMillis);
    }

    /** Discovery tells a node's proof key, this node's own too; it has not been checked. */
    public void keyTold(NodeId node, ProofKey key, Clocks now, Effects<RingEffect> out) {
        switch (keys.learn(node, key)) {
            case NEW -> {
                keysChanged();
                intake.keyLearned(node, key, now, out);
            }
            case FALSE -> refused("proof-key-false", out);
            case CHANGED -> refused("proof-key-changed", out);
            case FULL -> refused("proof-keys-full", out);
            case KNOWN -> {
                // Told again with each new record.
            }
        }
    }

    /** Discovery has forgotten the node. */
    public void keyGone(NodeId node) {
        if (!node.equals(self)) {
            keys.forget(node);
            keysChanged();
        }
    }

    /** A look takes time for each member of each ring, so among many nodes it waits until a sixteenth has come or gone. */
    private void keysChanged() {
        unseenKeys++;
        stale |= keys.size() < RingSettings.CROWDED_MEMBERS || 16 * unseenKeys >= keys.size();
    }

    /**
     * Why a record is no good by itself, or an empty text.
     *
     * @param holder the peer that sent it; null if gossip brought it
     */
    public String offered(byte[] bytes, @Nullable NodeId holder, Clocks now, Effects<RingEffect> out) {
        Decoded<RingRecord> read = intake.read(bytes, holder != null, now.wallMillis());
        if (read instanceof Decoded.Ok<RingRecord>(RingRecord record)) {
            proposer.heard(record.statement());
            intake.offered(record, holder, now, out);
        } else {
            refused(read.refusalCode(), out);
        }
        return read.refusalCode();
    }

    private boolean isDeclined(RingStatement ring) {
        return declined.getOrDefault(ring.ringRoot(), Long.MIN_VALUE) >= ring.epoch();
    }

    /** A node that could verify no key, not even its own, lacks the curve library and would take each answer for forged. */
    public boolean missesKeys() {
        return keys.size() > 0 && waiting.hasQuestions();
    }

    /** Only while it {@link #missesKeys}; counts as a question. */
    public MissingKeys nextMissingKeys(int most) {
        return waiting.ask(most);
    }

    /** A peer's answer; false if a key in it is forged. */
    public boolean keysFetched(MissingKeys asked, Map<NodeId, ProofKey> answer, Clocks now, Effects<RingEffect> out) {
        return intake.keysFetched(asked, answer, now, out);
    }

    /** Answers {@link RingEffect.Sign}. */
    public void signed(RingStatement statement, byte[] signature, Clocks now, Effects<RingEffect> out) {
        signing = false;
        long before = changes;
        if (RingRecord.of(statement, signature) instanceof Decoded.Ok<RingRecord>(RingRecord record)) {
            intake.offered(record, null, now, out);
            if (changes != before) {
                out.add(new RingEffect.Publish(record.encode()));
            }
        } else {
            stale = true;
            refused("own-signature-bad", out);
        }
    }

    /** The key's keeper could not be asked; a ring is proposed anew later. */
    public void notSigned() {
        signing = false;
        stale = true;
    }

    /** For how long a tick finds nothing to do. */
    public long idleMillis(Clocks now) {
        long wallMillis = now.wallMillis();
        if (stale
                || seenLevelChanges != views.levelChanges()
                || seenEpoch != settings.epochAt(wallMillis)
                || newestEpoch != settings.newestEpochAt(wallMillis)) {
            return 0;
        }
        return Math.min(proposer.nextMillis(), now.steadyMillis() + settings.millisToNextEpoch(wallMillis))
                - now.steadyMillis();
    }

    public void tick(Clocks now, Effects<RingEffect> out) {
        if (idleMillis(now) > 0) {
            return;
        }
        stale = signing;
        unseenKeys = 0;
        seenLevelChanges = views.levelChanges();
        long epoch = settings.epochAt(now.wallMillis());
        if (epoch != seenEpoch) {
            declined.clear();
        }
        seenEpoch = epoch;
        newestEpoch = settings.newestEpochAt(now.wallMillis());
        choice.choose(newestEpoch);
        if (expire(now, out) || !Objects.equals(announcedChoice, chosenRoot()) || announcedCold != isCold()) {
            changed(out);
        }
        NodeId me = self;
        if (me != null && !signing) {
            proposer.due(me, now).ifPresent(statement -> {
                signing = true;
                out.add(new RingEffect.Sign(statement));
            });
        }
    }

    // Keeping

    private void take(AcceptedRing ring, boolean fromPeer, Clocks now, Effects<RingEffect> out) {
        AcceptedRing held = accepted.get(ring.root());
        if (held != null && !held.members().equals(ring.members()) && !choice.namesLikelierOwners(ring, held)) {
            refused("keys-of-others", out);
            return;
        }
        int before = chosenSize();
        AcceptedRing stored = accepted.put(ring);
        declined.remove(ring.root());
        choice.choose(newestEpoch);
        if (!makeRoom(stored, out)) {
            return;
        }
        out.add(new RingEffect.Persist(Write.put(TABLE, stored.root().toArray(), stored.encode())));
        if (chosenSize() > before) {
            proposer.grown(now.steadyMillis());
        }
        takenFromPeers += fromPeer ? 1 : 0;
        stale = true;
        changed(out);
    }

    /** False if the new ring itself had to go. */
    private boolean makeRoom(AcceptedRing added, Effects<RingEffect> out) {
        for (boolean first = true; accepted.isOverfull(); first = false) {
            AcceptedRing last = accepted.leastWanted(choice::isChosen, choice::worth);
            declined.put(last.root(), last.epoch());
            if (last.root().equals(added.root())) {
                accepted.remove(added.root());
                refused("rings-full", out);
                if (!first) {
                    changed(out);
                }
                return false;
            }
            drop(last, out);
        }
        return true;
    }

    /** True if a ring has gone. */
    private boolean expire(Clocks now, Effects<RingEffect> out) {
        long oldestEpoch = settings.epochAt(now.earliestMillis()) - RingSettings.PAST_EPOCHS;
        waiting.take(one -> !settings.isCurrent(one.statement().epoch(), now.wallMillis()));
        List<AcceptedRing> past = accepted.all().stream()
                .filter(ring -> ring.epoch() < oldestEpoch && !choice.isChosen(ring))
                .toList();
        past.forEach(ring -> drop(ring, out));
        return !past.isEmpty();
    }

    private void drop(AcceptedRing ring, Effects<RingEffect> out) {
        accepted.remove(ring.root());
        out.add(new RingEffect.Persist(Write.delete(TABLE, ring.root().toArray())));
    }

    // Answers

    /** How many nodes' keys discovery has told. */
    public int knownKeys() {
        return keys.size();
    }

    /** Rises whenever the rings change. */
    public long changes() {
        return changes;
    }

    /** Rises with each ring that gossip did not bring. */
    public long takenFromPeers() {
        return takenFromPeers;
    }

    /** The keys that these members have in that ring, as far as this node can show them. */
    public Map<NodeId, ProofKey> keysOf(Bytes32 root, List<NodeId> members) {
        AcceptedRing ring = accepted.get(root);
        Map<NodeId, ProofKey> found = new HashMap<>();
        if (ring != null) {
            members.forEach(member -> ring.boundKeyOf(member).ifPresent(key -> found.put(member, key)));
        }
        return found;
    }

    /**
     * The nodes that answer for a proof key: whoever binds it, and the members whose it was.
     *
     * @param key a commitment or a leaf
     */
    public List<NodeId> ownersOf(byte[] key) {
        Set<NodeId> owners = new HashSet<>(keys.claimants(key));
        owners.addAll(accepted.ownersOf(key));
        return owners.stream().sorted().toList();
    }

    /** What this node holds and, as far as a message has room, what it has declined; by root, ascending. */
    public List<RingName> names() {
        return Stream.concat(
                        accepted.all().stream().map(ring -> new RingName(ring.root(), ring.epoch())),
                        declined.entrySet().stream().map(it -> new RingName(it.getKey(), it.getValue())))
                .filter(name -> name.epoch() <= newestEpoch)
                .limit(RingSettings.MAX_ACCEPTED)
                .sorted(Comparator.comparing(RingName::root))
                .toList();
    }

    /** Records of rings that somebody lacks who holds these, the most preferred first, as many as one frame takes. */
    public List<byte[]> recordsBeyond(List<RingName> names, long nowMillis) {
        Map<Bytes32, Long> theirs = new HashMap<>();
        names.forEach(name -> theirs.put(name.root(), name.epoch()));
        List<byte[]> records = new ArrayList<>();
        int room = Frame.MAX_PAYLOAD_BYTES - 1;
        for (AcceptedRing ring : accepted.all()) {
            boolean lacked = theirs.getOrDefault(ring.root(), Long.MIN_VALUE) < ring.epoch();
            if (lacked && settings.isCurrent(ring.epoch(), nowMillis)) {
                byte[] record = ring.record().encode();
                int bytes = Short.BYTES + record.length;
                if (bytes <= room) {
                    records.add(record);
                    room -= bytes;
                }
            }
        }
        return records;
    }

    /** All valid rings, newest epoch and largest first. */
    public List<RingView> rings() {
        return accepted.all().stream()
                .map(ring -> RingView.of(ring, choice.isCold(ring), choice.isChosen(ring)))
                .toList();
    }

    public RingFigures figures() {
        return new RingFigures(keys.size(), accepted.size(), waiting.size(), chosenSize(), isCold());
    }

    private int chosenSize() {
        return choice.chosen().map(AcceptedRing::size).orElse(0);
    }

    private @Nullable Bytes32 chosenRoot() {
        return choice.chosen().map(AcceptedRing::root).orElse(null);
    }

    private boolean isCold() {
        return choice.chosen().filter(choice::isCold).isPresent();
    }

    private void changed(Effects<RingEffect> out) {
        changes++;
        announcedChoice = chosenRoot();
        announcedCold = isCold();
        out.add(new RingEffect.Changed(rings()));
    }

    private static void refused(String reason, Effects<RingEffect> out) {
        out.add(new RingEffect.Refused(reason));
    }
}
