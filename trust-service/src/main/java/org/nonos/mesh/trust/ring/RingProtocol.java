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
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Knows the proof keys of nodes, proposes rings of them, and takes or leaves what others propose, by this node's own
 * view. Deterministic; one thread at a time.
 */
public final class RingProtocol {

    /** Root to {@link AcceptedRing}. */
    public static final String TABLE = "rings";

    /** The reason why a record is refused whose proposer did not sign it. */
    public static final String FORGED = "bad-signature";

    private final RingSettings settings;
    private final Views views;
    private final ProofKeys keys;
    private final AcceptedRings accepted = new AcceptedRings();
    private final WaitingRings waiting = new WaitingRings();
    private final Proposer proposer;
    private final RingChecks checks;
    private @Nullable NodeId self;
    private @Nullable Bytes32 announcedChoice;
    private @Nullable RingStatement beingSigned;
    private long lastGrownMillis = Long.MIN_VALUE / 2;

    /**
     * Later rings were accepted while this node's clock ran ahead, or it runs behind now. They serve verifying; to prove
     * with them, or to tell others of them, would keep the current ones away until their time comes.
     */
    private long newestEpoch = Long.MAX_VALUE;

    public RingProtocol(RingSettings settings, KeyCheck check, Views views, RandomGenerator random) {
        this.settings = settings;
        this.views = views;
        this.keys = new ProofKeys(check, RingSettings.MAX_KEYS);
        this.checks = new RingChecks(settings, keys, accepted, views);
        this.proposer = new Proposer(settings, keys, accepted, views, random);
    }

    /** A row of {@link #TABLE}; false when it cannot be read. */
    public boolean restore(byte[] value) {
        Optional<AcceptedRing> ring = AcceptedRing.decodeStored(value).asOptional();
        ring.filter(one -> accepted.size() < RingSettings.MAX_ACCEPTED).ifPresent(accepted::restore);
        return ring.isPresent();
    }

    public void identified(NodeId node, Effects<RingEffect> out) {
        self = node;
        done(true, out);
    }

    /** Discovery tells a node's proof key, this node's own too; it has not been checked. */
    public void keyTold(NodeId node, ProofKey key, Clocks now, Effects<RingEffect> out) {
        switch (keys.learn(node, key)) {
            case NEW -> retryWaiting(node, now, out);
            case FALSE -> refused("proof-key-false", out);
            case CHANGED -> refused("proof-key-changed", out);
            case FULL -> refused("proof-keys-full", out);
            case KNOWN -> {
                // Told again with each new record.
            }
        }
        done(false, out);
    }

    /** Discovery has forgotten the node. */
    public void keyGone(NodeId node, Effects<RingEffect> out) {
        if (!node.equals(self)) {
            keys.forget(node);
        }
        done(false, out);
    }

    /** A record that gossip or a peer brought. Why it is no good by itself, or an empty text. */
    public String offered(byte[] bytes, Clocks now, Effects<RingEffect> out) {
        Decoded<RingRecord> claimed = RingRecord.decodeStored(bytes);
        String fault = claimed.asOptional()
                .map(record -> checks.cheapFault(record, self, now.wallMillis()))
                .orElse(claimed.refusalCode());
        if (fault.isEmpty()) {
            Decoded<RingRecord> checked = RingRecord.decode(bytes);
            checked.asOptional().ifPresent(record -> consider(record, now, out));
            fault = checked.refusalCode();
        }
        if (!fault.isEmpty()) {
            refused(fault, out);
        }
        done(false, out);
        return fault;
    }

    /** Answers {@link RingEffect.Sign}. */
    public void signed(RingStatement statement, byte[] signature, Clocks now, Effects<RingEffect> out) {
        beingSigned = null;
        switch (RingRecord.of(statement, signature)) {
            case Decoded.Ok<RingRecord>(RingRecord record) -> {
                if (consider(record, now, out)) {
                    out.add(new RingEffect.Publish(record.encode()));
                }
            }
            case Decoded.Refused<RingRecord>(String code, String detail) -> refused("own-signature-bad", out);
        }
        done(false, out);
    }

    /** The key's keeper could not be asked; a ring is proposed anew later. */
    public void notSigned(Effects<RingEffect> out) {
        beingSigned = null;
        done(false, out);
    }

    public void tick(Clocks now, Effects<RingEffect> out) {
        newestEpoch = settings.newestEpochAt(now.wallMillis());
        waiting.take(record -> !settings.isCurrent(record.statement().epoch(), now.wallMillis()));
        NodeId me = self;
        if (me != null && beingSigned == null) {
            proposer.due(me, chosen(), lastGrownMillis, now).ifPresent(statement -> {
                beingSigned = statement;
                out.add(new RingEffect.Sign(statement));
            });
        }
        done(false, out);
    }

    // Accepting

    /** Takes it, lets it wait, or refuses it; true when it was taken. */
    private boolean consider(RingRecord record, Clocks now, Effects<RingEffect> out) {
        String fault = checks.cheapFault(record, self, now.wallMillis());
        if (!fault.isEmpty()) {
            refused(fault, out);
            return false;
        }
        List<NodeId> members = record.statement().members();
        int unknown =
                (int) members.stream().filter(node -> keys.of(node) == null).count();
        if (unknown > 0) {
            if (!waiting.add(record, checks.standing(record.statement().proposer(), self), unknown)) {
                refused("rings-waiting-full", out);
            }
            return false;
        }
        List<byte[]> commitments = members.stream()
                .map(node -> Objects.requireNonNull(keys.of(node)))
                .toList();
        List<byte[]> leaves = members.stream()
                .map(node -> Objects.requireNonNull(keys.leafOf(node)))
                .toList();
        AcceptedRing ring = new AcceptedRing(
                record, commitments, leaves, Set.of(record.statement().proposer()));
        String flaw = checks.flaw(ring, self);
        if (flaw.isEmpty()) {
            take(ring, now, out);
        } else {
            refused(flaw, out);
        }
        return flaw.isEmpty();
    }

    private void take(AcceptedRing ring, Clocks now, Effects<RingEffect> out) {
        int before = chosen().map(AcceptedRing::size).orElse(0);
        AcceptedRing stored = accepted.put(ring);
        out.add(new RingEffect.Persist(Write.put(TABLE, stored.root().toArray(), stored.encode())));
        accepted.evict(this::holdsOwnKey, views)
                .ifPresent(gone -> out.add(
                        new RingEffect.Persist(Write.delete(TABLE, gone.root().toArray()))));
        if (chosen().map(AcceptedRing::size).orElse(0) > before) {
            lastGrownMillis = now.steadyMillis();
        }
        changed(out);
    }

    private void retryWaiting(NodeId learned, Clocks now, Effects<RingEffect> out) {
        waiting.take(record -> record.statement().members().contains(learned))
                .forEach(record -> consider(record, now, out));
    }

    private Optional<AcceptedRing> chosen() {
        return accepted.chosen(ring -> ring.epoch() <= newestEpoch && holdsOwnKey(ring));
    }

    /** By the key too: it serves its owner even where somebody else has claimed it and stands for it. */
    private boolean holdsOwnKey(AcceptedRing ring) {
        NodeId me = self;
        byte[] key = me == null ? null : keys.of(me);
        return me != null && ring.holds(me)
                || key != null && !ring.ownersOf(key).isEmpty();
    }

    // Answers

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

    /** What this node holds, by root, ascending. */
    public List<RingName> names() {
        return accepted.all().stream()
                .filter(ring -> ring.epoch() <= newestEpoch)
                .map(ring -> new RingName(ring.root(), ring.epoch()))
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
        Optional<AcceptedRing> chosen = chosen();
        return accepted.all().stream()
                .map(ring -> RingView.of(ring, chosen.filter(ring::equals).isPresent()))
                .toList();
    }

    public RingFigures figures() {
        Optional<AcceptedRing> chosen = chosen();
        return new RingFigures(
                keys.size(),
                accepted.size(),
                waiting.size(),
                chosen.map(AcceptedRing::size).orElse(0),
                chosen.map(ring -> ring.statement().isCold()).orElse(false));
    }

    private void changed(Effects<RingEffect> out) {
        announcedChoice = chosen().map(AcceptedRing::root).orElse(null);
        out.add(new RingEffect.Changed(rings()));
    }

    private void done(boolean always, Effects<RingEffect> out) {
        if (always
                || !Objects.equals(
                        announcedChoice, chosen().map(AcceptedRing::root).orElse(null))) {
            changed(out);
        }
    }

    private static void refused(String reason, Effects<RingEffect> out) {
        out.add(new RingEffect.Refused(reason));
    }
}
