package org.nonos.mesh.routing;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.Subnet;

/**
 * Asks random relays which addresses have passed their checks. A relay that answered the checks of one node alone would know whose
 * circuits it carries, so a proven address counts only while three of the last five witnesses have it too. Peers would not do as
 * witnesses: they are known in advance.
 */
final class Witnesses {
    private static final int WITNESSES = 5;
    private static final int QUORUM = 3;
    private static final long ANSWER_MILLIS = 4_000;

    /** Until then the first peers decide who is proven. */
    private static final long FIRST_DELAY_MILLIS = 10_000;

    /** For a new relay to be checked by others. */
    private static final long NEWS_MILLIS = 30_000;

    private static final long QUESTION_MILLIS = 240_000;
    private static final long QUIET_MILLIS = 3_600_000;
    private static final int MAX_ASKING = 1_024;

    private final Roll roll;
    private final Nodes nodes;
    private final RelayDialler dialler;
    private final RandomGenerator random;

    /** Each question may cost a link. */
    private final TokenBucket questions = new TokenBucket(1_000.0 / QUESTION_MILLIS, 32, Long.MIN_VALUE / 2);

    private final TokenBuckets<Optional<Subnet>> answers = new TokenBuckets<>(1.0 / 10, 8, MAX_ASKING);
    private final Map<String, Summary> byNetwork = new NewestMap<>(WITNESSES);
    private @Nullable Question open;
    private boolean sent;
    private int answersWanted = WITNESSES;
    private long dueAtMillis = Long.MAX_VALUE;

    private record Question(NodeId witness, String network, long salt) {}

    private record Summary(long salt, Set<Long> fingerprints) {
        boolean has(RollLine line) {
            return fingerprints.contains(fingerprint(salt, line));
        }
    }

    Witnesses(Roll roll, Nodes nodes, RelayDialler dialler, RandomGenerator random) {
        this.roll = roll;
        this.nodes = nodes;
        this.dialler = dialler;
        this.random = random;
    }

    static long fingerprint(long salt, RollLine line) {
        return Hashes.domain(
                                "proven-address",
                                new ByteWriter(8).u63(salt).toArray(),
                                line.node().toArray(),
                                line.endpoint().encode())
                        .start()
                & Long.MAX_VALUE;
    }

    private boolean confirms(RollLine line) {
        return byNetwork.size() >= QUORUM
                && byNetwork.values().stream()
                                .filter(summary -> summary.has(line))
                                .limit(QUORUM)
                                .count()
                        == QUORUM;
    }

    /** A line has become proven here. */
    void proven(RollLine line, long steadyMillis) {
        if (dueAtMillis != Long.MAX_VALUE && !confirms(line)) {
            answersWanted = WITNESSES;
            dueAtMillis = Math.min(dueAtMillis, steadyMillis + NEWS_MILLIS);
        }
    }

    void tick(long steadyMillis, Effects<RoutingEffect> out) {
        if (dueAtMillis == Long.MAX_VALUE) {
            dueAtMillis = steadyMillis + FIRST_DELAY_MILLIS;
        }
        if (steadyMillis >= dueAtMillis) {
            open = questions.has(steadyMillis) ? draw().orElse(null) : null;
            sent = false;
            dueAtMillis = steadyMillis + (open == null ? QUESTION_MILLIS : ANSWER_MILLIS);
            if (open != null && questions.take(steadyMillis) && !isLinked(open.witness())) {
                out.add(new RoutingEffect.ExpectBriefLink(open.witness()));
                dialler.wanted(open.witness(), steadyMillis, out);
            }
        }
        if (open != null && !sent && isLinked(open.witness())) {
            sent = true;
            out.add(new RoutingEffect.Send(open.witness(), new RollMessage.AskSummary(open.salt())));
        }
    }

    private boolean isLinked(NodeId node) {
        return nodes.find(node).filter(Relay::linked).isPresent();
    }

    /** From a network that is not among the last, if there is one. */
    private Optional<Question> draw() {
        VerifiedNodes proven = roll.proven();
        List<NodeId> drawn =
                proven.drawOnePerNetwork(node -> !node.equals(nodes.own().id()), random);
        return drawn.stream()
                .filter(_ -> drawn.size() > QUORUM)
                .min(Comparator.comparing(
                        node -> byNetwork.containsKey(proven.networks().get(node))))
                .map(node -> new Question(node, proven.networks().getOrDefault(node, ""), random.nextLong() >>> 1));
    }

    void askedBy(Relay peer, long salt, long steadyMillis, Effects<RoutingEffect> out) {
        out.add(
                answers.take(peer.subnet(), steadyMillis)
                        ? new RoutingEffect.Send(
                                peer.id(),
                                new RollMessage.Summary(roll.lines()
                                        .filter(roll::isProven)
                                        .limit(RollMessage.Summary.MAX_FINGERPRINTS)
                                        .map(line -> fingerprint(salt, line))
                                        .toList()))
                        : new RoutingEffect.Refused("roll-rate"));
    }

    void toldBy(Relay peer, List<Long> fingerprints, long steadyMillis) {
        Question question = open;
        if (question == null || !question.witness().equals(peer.id())) {
            return;
        }
        open = null;
        Summary summary = new Summary(question.salt(), new HashSet<>(fingerprints));
        if (coversMostNetworks(summary)) {
            byNetwork.put(question.network(), summary);
            roll.confirm(this::confirms);
            answersWanted = Math.max(0, answersWanted - 1);
            dueAtMillis =
                    steadyMillis + (answersWanted == 0 ? QUIET_MILLIS : byNetwork.size() < WITNESSES ? 0 : NEWS_MILLIS);
        }
    }

    /** Or hostile witnesses could leave this node with their own relays alone. */
    private boolean coversMostNetworks(Summary summary) {
        VerifiedNodes proven = roll.proven();
        Set<NodeId> all = proven.networks().keySet();
        List<NodeId> shared = all.stream()
                .filter(node -> roll.find(node).filter(summary::has).isPresent())
                .toList();
        return 3 * proven.firstOfEachNetwork(shared).size()
                >= 2 * proven.firstOfEachNetwork(all).size();
    }

    long dueAtMillis() {
        return dueAtMillis;
    }
}
