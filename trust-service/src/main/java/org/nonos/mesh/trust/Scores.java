package org.nonos.mesh.trust;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.TrustLevel;

/** How far each node is trusted, and what of it the others have been told. */
final class Scores {

    private static final int REFRESHED_PER_TICK = 128;

    /** In a half-life. Between two, counts fade by 1 %, the least change of a score that is told. */
    private static final int SWEEPS = 64;

    /** Gains gather until they may be worth telling. */
    private static final double NOTABLE_GAIN = 0.01;

    private final Self self;
    private final OwnObservations observations;
    private final EvidenceSet evidence;
    private final IndirectTrust indirect;
    private final TrustSettings settings;
    private final Scoring scoring;
    private final StartingStanding standing;
    private final HostJudgements judgements;

    /** By this node's own observations, and the host's judgements. */
    private final Map<NodeId, TrustScore> current = new HashMap<>();

    /** This map holds the score that each banned or reported node would have without that ban or report. */
    private final Map<NodeId, TrustScore> unjudged = new HashMap<>();

    private final Map<NodeId, TrustScore> announced = new HashMap<>();
    private final Deque<NodeId> toRefresh = new ArrayDeque<>();
    private final Map<NodeId, Double> gathered = new HashMap<>();
    private final long sweepMillis;
    private long sweptAtMillis;
    private long levelChanges;

    Scores(
            Self self,
            OwnObservations observations,
            EvidenceSet evidence,
            IndirectTrust indirect,
            TrustSettings settings) {
        this.settings = settings;
        this.sweepMillis = settings.halfLifeMillis() / SWEEPS;
        this.self = self;
        this.observations = observations;
        this.evidence = evidence;
        this.indirect = indirect;
        this.scoring = new Scoring(settings.trustedFrom());
        this.standing = new StartingStanding(observations);
        this.judgements = new HostJudgements(settings.halfLifeMillis());
    }

    /** Of what the disk held: nobody needs to be told. */
    void begin(long wallMillis) {
        subjects().forEach(subject -> announced.put(subject, score(subject, wallMillis)));
        current.putAll(announced);
        judgements.reported().forEach(node -> unjudged.put(node, earned(node, wallMillis)));
        sweptAtMillis = wallMillis;
    }

    long idleMillis(long wallMillis) {
        return toRefresh.isEmpty() ? sweepMillis - Math.abs(wallMillis - sweptAtMillis) : 0;
    }

    /** Whether this observation, with those since its subject was last scored, is a reason to score it again. */
    boolean mayMove(Observation seen, Reputation after) {
        TrustScore last = current.get(seen.subject());
        if (last == null || seen.negative() > 0 || last.tier() > TrustScore.UNKNOWN_TIER) {
            return true;
        }
        ClassPolicy policy = ClassPolicy.of(seen.evidenceClass());
        double gain = gathered.merge(
                seen.subject(),
                policy.share() * seen.positive() / Math.max(policy.workCap(), after.good()),
                Double::sum);
        return gain >= NOTABLE_GAIN
                || last.score() < scoring.trustedFrom() && last.score() + gain >= scoring.trustedFrom();
    }

    /** Rises whenever the level that a node has earned changes. */
    long levelChanges() {
        return levelChanges;
    }

    /** Scores move with time too; now and then all are looked at, a slice in each tick. */
    void refreshSome(long wallMillis, Step out) {
        if (toRefresh.isEmpty() && idleMillis(wallMillis) <= 0) {
            sweptAtMillis = wallMillis;
            toRefresh.addAll(subjects());
        }
        for (int i = 0; i < REFRESHED_PER_TICK && !toRefresh.isEmpty(); i++) {
            NodeId subject = toRefresh.remove();
            refresh(subject, wallMillis, out);
        }
    }

    /** Returns the nodes whose scores change with time, in order. */
    private List<NodeId> subjects() {
        return Stream.concat(observations.subjects().stream(), judgements.reported().stream())
                .distinct()
                .sorted()
                .toList();
    }

    void refresh(NodeId subject, long wallMillis, Step out) {
        TrustScore earned = earned(subject, wallMillis);
        TrustScore now = judgements.applyTo(earned, wallMillis);
        levelChanges += earned.verdict() == withoutJudgements(subject).verdict() ? 0 : 1;
        if (judgements.isJudged(subject)) {
            unjudged.put(subject, earned);
        } else {
            unjudged.remove(subject);
        }
        gathered.remove(subject);
        if (observations.of(subject).isEmpty() && !judgements.isJudged(subject)) {
            current.remove(subject);
        } else {
            current.put(subject, now);
        }
        tell(subject, out);
    }

    /** Lets the evidence of others move the scores, when it is time. */
    void weighOthers(NodeId me, Clocks now, Step out) {
        indirect.tick(me, current, now).forEach(node -> tell(node, out));
    }

    HostJudgements judgements() {
        return judgements;
    }

    StartingStanding standing() {
        return standing;
    }

    void linkChanged(NodeId peer, boolean up, Step out) {
        if (up ? standing.linkUp(peer) : standing.linkDown(peer)) {
            tell(peer, out);
        }
    }

    private void tell(NodeId subject, Step out) {
        TrustScore now = standing.applyTo(of(subject));
        TrustScore before = announced.getOrDefault(subject, TrustScore.unknown(subject));
        if (now.worthTelling(before) || now.score() == 0 && before.score() > 0) {
            out.add(new TrustEffect.ScoreChanged(now));
            announced.put(subject, now);
        } else {
            announced.putIfAbsent(subject, before);
        }
        if (now.score() == 0 && !now.granted() && !current.containsKey(subject)) {
            announced.remove(subject);
        }
    }

    void forget(NodeId node, Step out) {
        if (judgements.isJudged(node)) {
            toRefresh.add(node);
            return;
        }
        levelChanges += level(node) == TrustLevel.UNSCORED ? 0 : 1;
        gathered.remove(node);
        current.remove(node);
        tell(node, out);
    }

    /** Credit follows scores that are too small to be told, so those are computed afresh. */
    double scoreNow(NodeId peer, long wallMillis) {
        if (level(peer) == TrustLevel.DISTRUSTED) {
            return -1;
        }
        double known = of(peer).score();
        if (known >= NOTABLE_GAIN || !current.containsKey(peer)) {
            return known;
        }
        TrustScore direct = score(peer, wallMillis);
        return direct.score() + indirect.added(direct);
    }

    private TrustScore score(NodeId subject, long wallMillis) {
        return judgements.applyTo(earned(subject, wallMillis), wallMillis);
    }

    private TrustScore earned(NodeId subject, long wallMillis) {
        return scoring.score(subject, observations.reputations(subject, wallMillis));
    }

    /** As of the node's last notable observation, or its last turn among the ticks. */
    TrustScore of(NodeId node) {
        TrustScore direct = current.getOrDefault(node, TrustScore.unknown(node));
        return direct.plus(indirect.added(direct));
    }

    /** Rings go by this score. A program on the host could otherwise report the other members, and shrink the ring that hides this node. */
    TrustScore withoutJudgements(NodeId node) {
        TrustScore earned = unjudged.get(node);
        return earned == null ? of(node) : earned.plus(indirect.added(earned));
    }

    TrustLevel level(NodeId node) {
        TrustScore direct = current.get(node);
        return direct == null ? TrustLevel.UNSCORED : direct.verdict();
    }

    /** As the others were told it. */
    TrustScore told(NodeId node) {
        return announced.getOrDefault(node, TrustScore.unknown(node));
    }

    boolean isDistrusted(NodeId node) {
        return told(node).verdict() == TrustLevel.DISTRUSTED;
    }

    /** Of all that were observed or vouched for, and of these besides. */
    List<TrustScore> all(Set<NodeId> linked) {
        Set<NodeId> nodes = new HashSet<>(announced.keySet());
        nodes.addAll(linked);
        return nodes.stream().sorted().map(this::of).map(standing::applyTo).toList();
    }

    int count(TrustLevel verdict) {
        return (int) announced.values().stream()
                .filter(score -> score.verdict() == verdict)
                .count();
    }

    /** Counts the nodes that have a starting standing or a judgement, and have not been observed yet. */
    int unobservedPeers() {
        return (int) Stream.concat(standing.peers().stream(), current.keySet().stream())
                .distinct()
                .filter(it -> observations.of(it).isEmpty())
                .count();
    }

    /** Returns 0 if there are no nodes. */
    double mean(Set<NodeId> nodes) {
        return nodes.stream().mapToDouble(it -> of(it).score()).average().orElse(0);
    }

    Explanation explain(NodeId subject, long wallMillis) {
        NodeId me = self.id();
        int issuers = me == null
                ? 0
                : (int) evidence.about(subject, me).stream()
                        .map(slot -> slot.key().issuer())
                        .distinct()
                        .count();
        TrustScore direct = earned(subject, wallMillis);
        TrustScore judged = score(subject, wallMillis);
        Map<EvidenceClass, Reputation> reputations = new EnumMap<>(EvidenceClass.class);
        reputations.putAll(observations.reputations(subject, wallMillis));
        Explanation earned = Explainer.explain(
                direct, indirect.added(direct), observations.of(subject), reputations, issuers, settings);
        return new Explanation(
                standing.applyTo(judged.plus(indirect.added(judged))),
                earned.classes(),
                Stream.of(
                                judgements.explain(subject, wallMillis).stream(),
                                standing.explain(judged).stream(),
                                earned.reasons().stream())
                        .flatMap(it -> it)
                        .toList(),
                issuers);
    }
}
