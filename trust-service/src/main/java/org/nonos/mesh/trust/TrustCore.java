package org.nonos.mesh.trust;

import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.KeyCheck;
import org.nonos.mesh.trust.ring.RingProtocol;
import org.nonos.mesh.trust.ring.RingSettings;

/**
 * Takes observations, signs them into evidence, keeps and reconciles the evidence of others, and
 * scores nodes by what this node has seen itself and, within a bound, by what others have.
 *
 * <p>This class only hands each input to the part that it is for: {@link Witness} what this node has seen,
 * {@link EvidenceIntake} what is stated, {@link Scores} what follows, {@link PeerFrames} what peers send,
 * {@link RingProtocol} proof keys and rings, {@link PrivateTally} what circuits showed.
 */
public final class TrustCore implements LayerCore<TrustInput, TrustEffect> {

    /** Those whose rows the core is given at its start. */
    public static final List<String> TABLES = List.of(
            TrustTables.OBSERVED,
            TrustTables.TALLY,
            TrustTables.EVIDENCE,
            RingProtocol.TABLE,
            TrustTables.SLASHED,
            TrustTables.REPORTED);

    private final Self self = new Self();
    private final Calendar calendar;
    private final OwnObservations observations;
    private final EvidenceSet evidence;
    private final IndirectTrust indirect;
    private final Scores scores;
    private final VouchedScores vouched;
    private final Witness witness;
    private final GuestFilter guests;
    private final PrivateTally tally;
    private final EvidenceIntake intake;
    private final EvidencePublisher publisher;
    private final UptimeProbes probes;
    private final Reconciler reconciler;
    private final RingProtocol rings;
    private final RingExchange ringExchange;
    private final RingKeyExchange keyExchange;
    private final PeerFrames frames;
    private final Slashing slashing;
    private final RootNews root;

    private int unreadable;

    /** What the start wants written goes with the first step. */
    private List<Write> unwritten;

    /**
     * @param stored every row of the {@link #TABLES}, as persist effects once wrote it; unreadable rows are counted
     *     and left out
     * @param wallMillis the time of day
     */
    public TrustCore(
            TrustSettings settings,
            TrustLimits limits,
            RingSettings ringSettings,
            KeyCheck keyCheck,
            RandomGenerator random,
            List<Write> stored,
            long wallMillis) {
        this.calendar = new Calendar(settings.cycles(), limits.futureCycles());
        this.observations = new OwnObservations(limits.maxObserved(), settings.halfLifeMillis());
        this.guests = new GuestFilter(self, observations);
        this.evidence = new EvidenceSet(limits);
        this.tally = new PrivateTally(settings, limits.maxObserved());
        Pace pace = new Pace(this::meshSize, settings.reconcileMillis());
        this.reconciler = new Reconciler(evidence, limits, pace, random);
        Vouches vouches = new Vouches(evidence, calendar, settings.halfLifeMillis());
        this.vouched = new VouchedScores(vouches, limits.maxObserved());
        this.indirect = new IndirectTrust(vouches, pace, settings.trustedFrom(), random);
        this.scores = new Scores(self, observations, evidence, indirect, settings);
        this.witness = new Witness(self, calendar, observations, evidence, scores, reconciler::isLinked);
        this.intake = new EvidenceIntake(self, calendar, evidence, scores, witness, reconciler::isLinked);
        this.publisher = new EvidencePublisher(
                limits.maxEvidencePerCycle(),
                calendar,
                observations,
                new StatementRules(calendar, scores, settings.halfLifeMillis()),
                pace,
                random,
                wallMillis);
        this.probes = new UptimeProbes(settings.uptimeProbeMillis(), settings.lossGraceMillis());
        this.rings = new RingProtocol(ringSettings, keyCheck, new ScoredViews(scores, evidence), random);
        this.ringExchange = new RingExchange(rings, pace, random);
        this.keyExchange = new RingKeyExchange(rings, reconciler.linked(), random);
        this.frames = new PeerFrames(reconciler, ringExchange, keyExchange, rings, evidence, intake);
        this.slashing = new Slashing(rings, observations, witness);
        this.root = new RootNews(self, evidence, vouched, pace);
        Step start = new Step(List.of());
        this.unreadable = new StoredRows(observations, tally, evidence, rings, slashing, scores.judgements())
                .restore(stored, start);
        scores.begin(wallMillis);
        tally.begin(wallMillis, start);
        while (observations.size() > limits.maxObserved() && witness.evictOne(start)) {
            // A lower limit than at the last run: the least recently seen go.
        }
        this.unwritten = start.writes();
    }

    @Override
    public void step(TrustInput input, Clocks now, Effects<TrustEffect> out) {
        Step step = new Step(unwritten);
        take(input, now, step);
        step.passTo(out);
        unwritten = List.of();
    }

    Scores scores() {
        return scores;
    }

    /** Adds unreadable rows of the layer's other tables to those that {@link TrustState} reports. */
    void countUnreadable(int rows) {
        unreadable += rows;
    }

    @Override
    public long idleMillis(Clocks now) {
        long nextMillis = Math.min(
                Math.min(probes.nextMillis(), Math.min(root.nextMillis(), indirect.nextMillis())),
                Math.min(reconciler.nextMillis(), Math.min(ringExchange.nextMillis(), keyExchange.nextMillis())));
        long idleMillis = Math.min(
                rings.idleMillis(now),
                Math.min(
                        guests.isSelfGuest() ? Long.MAX_VALUE : publisher.idleMillis(now),
                        Math.min(scores.idleMillis(now.believedMillis()), tally.idleMillis(now.believedMillis()))));
        return Math.clamp(nextMillis, now.steadyMillis(), now.steadyMillis() + Math.max(0, idleMillis))
                - now.steadyMillis();
    }

    /** Discovery tells a proof key for each node; without the curve library none is kept, and issuers are counted. */
    private int meshSize() {
        return Math.max(
                (int) guests.countMembers(reconciler.linked()) + 1,
                rings.knownKeys() > 0 ? rings.knownKeys() : evidence.issuers());
    }

    private void take(TrustInput input, Clocks now, Step out) {
        switch (input) {
            case TrustInput.Identified(NodeId node) -> {
                self.identified(node);
                rings.identified(node, out::ring);
            }
            case TrustInput.Observed(List<Observation> seen, Ask<Integer> ask) -> {
                witness.observe(guests.filter(seen), now, out);
                out.add(new TrustEffect.Reply<>(ask, seen.size()));
            }
            case TrustInput.ObservedPrivately(List<Observation> seen, Ask<Integer> ask) -> {
                guests.filter(seen).stream()
                        .filter(one -> !self.is(one.subject()))
                        .forEach(one -> tally.observe(one, now.believedMillis(), out));
                out.add(new TrustEffect.Reply<>(ask, seen.size()));
            }
            case TrustInput.LinkUp(NodeId peer, String address) -> {
                linkUp(peer, now.steadyMillis(), out);
                probes.linkedFrom(peer, address);
            }
            case TrustInput.StandingGranted(Set<NodeId> named, boolean closed) ->
                scores.standing().grantTo(named, closed);
            case TrustInput.BansChanged(Set<NodeId> banned) ->
                scores.judgements().ban(banned).forEach(node -> scores.refresh(node, now.believedMillis(), out));
            case TrustInput.Reported(PeerReport report, var ask) -> {
                scores.judgements()
                        .report(report, now.believedMillis(), out)
                        .forEach(node -> scores.refresh(node, now.believedMillis(), out));
                out.add(new TrustEffect.Reply<>(ask, explain(report.subject(), now.believedMillis())));
            }
            case TrustInput.ReportsWithdrawn(NodeId subject, var ask) -> {
                scores.judgements().withdraw(subject, out);
                scores.refresh(subject, now.believedMillis(), out);
                out.add(new TrustEffect.Reply<>(ask, subject));
            }
            case TrustInput.Verified(VerifiedNodes nodes) -> {
                probes.countNetworks(!nodes.isEmpty());
                rings.verified(nodes);
            }
            case TrustInput.LinkDown(NodeId peer, boolean orderly) -> {
                probes.linkDown(peer, orderly, now.steadyMillis());
                scores.linkChanged(peer, false, out);
                reconciler.linkDown(peer);
                ringExchange.linkDown(peer);
            }
            case TrustInput.Detached() -> {
                scores.standing().peers().forEach(peer -> scores.linkChanged(peer, false, out));
                probes.forget();
                reconciler.clear();
                ringExchange.clear();
            }
            case TrustInput.FrameIn frame -> frames.arrived(frame, now, out);
            case TrustInput.GossipIn(byte[] payload) -> intake.gossiped(payload, now, out);
            case TrustInput.Signed(EvidenceStatement statement, byte[] signature) ->
                intake.signed(statement, signature, publisher.done(statement.key()), now, out);
            case TrustInput.NotSigned(EvidenceStatement statement) -> {
                publisher.done(statement.key());
                out.add(new TrustEffect.Unsigned());
            }
            case TrustInput.KeyTold(NodeId node, ProofKey key) -> rings.keyTold(node, key, now, out::ring);
            case TrustInput.ScoreClaimed(NodeId node, VouchedScore score) -> vouched.claimed(node, score);
            case TrustInput.CapabilitiesTold(NodeId node, long bits) -> guests.told(node, bits);
            case TrustInput.KeyGone(NodeId node) -> rings.keyGone(node);
            case TrustInput.RingIn(byte[] payload) -> rings.offered(payload, null, now, out::ring);
            case TrustInput.RingSigned(RingStatement statement, byte[] signature) ->
                rings.signed(statement, signature, now, out::ring);
            case TrustInput.RingNotSigned() -> rings.notSigned();
            case TrustInput.Slashed(Bytes32 slot, byte[] key) -> slashing.slash(slot, key, now, out);
            case TrustInput.AskRings(var ask) -> out.add(new TrustEffect.Reply<>(ask, rings.rings()));
            case TrustInput.AskTally(var ask) -> out.add(new TrustEffect.Reply<>(ask, tally.all()));
            case TrustInput.AskScores(var ask) ->
                out.add(new TrustEffect.Reply<>(ask, scores.all(reconciler.linked())));
            case TrustInput.AskExplanation(NodeId subject, var ask) ->
                out.add(new TrustEffect.Reply<>(ask, explain(subject, now.believedMillis())));
            case TrustInput.AskState(var ask) -> out.add(new TrustEffect.Reply<>(ask, state(now.steadyMillis())));
            case TrustInput.Tick() -> tick(now, out);
        }
    }

    private Explanation explain(NodeId subject, long wallMillis) {
        Explanation scored = scores.explain(subject, wallMillis);
        Explanation seen = tally.explain(subject, wallMillis).map(scored::and).orElse(scored);
        return vouched.check(subject, issuer -> scores.level(issuer) == TrustLevel.TRUSTED, wallMillis)
                .map(seen::and)
                .orElse(seen);
    }

    private void linkUp(NodeId peer, long steadyMillis, Step out) {
        probes.linkUp(peer, steadyMillis);
        if (reconciler.linkUp(peer, steadyMillis)) {
            ringExchange.linkUp(peer, steadyMillis);
            rings.linked(steadyMillis);
            scores.linkChanged(peer, true, out);
        } else {
            out.refused("links-full");
        }
    }

    private void tick(Clocks now, Step out) {
        witness.observe(guests.filter(probes.tick(now.steadyMillis())), now, out);
        reconciler.tick(now.steadyMillis(), out);
        ringExchange.tick(now.steadyMillis(), out);
        keyExchange.tick(now.steadyMillis(), out);
        NodeId me = self.id();
        if (me != null) {
            if (!guests.isSelfGuest()) {
                publisher.tick(me, now, out);
            }
            scores.weighOthers(me, now, out);
        }
        scores.refreshSome(now.believedMillis(), out);
        tally.tick(now.believedMillis(), out);
        rings.tick(now, out::ring);
        root.tick(now, out);
    }

    private TrustState state(long steadyMillis) {
        NodeId me = self.id();
        return new TrustState(
                observations.size() + scores.unobservedPeers(),
                scores.count(TrustLevel.DISTRUSTED),
                scores.count(TrustLevel.TRUSTED),
                evidence.issuers(),
                evidence.size(),
                evidence.contradictions(),
                intake.isFull(steadyMillis),
                me != null && evidence.of(me).stream().anyMatch(slot -> slot instanceof EvidenceSlot.Contradicted),
                unreadable,
                evidence.root(),
                rings.figures(),
                scores.mean(reconciler.linked()));
    }

    /** Returns whether the peer or this node is a guest. */
    boolean hasGuest(NodeId peer) {
        return guests.isSelfGuest() || guests.isGuest(peer);
    }
}
