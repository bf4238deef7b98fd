package org.nonos.mesh.trust;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Holds what the operator and the host's programs have said against other nodes: bans and reports. Nobody else can verify either, so they
 * lower scores on this node only, and never become evidence.
 */
final class HostJudgements {

    /** When more nodes are reported, the one whose reports have faded most is forgotten. */
    static final int MAX_REPORTED = 4_096;

    /** So many reports make a node distrusted. */
    private static final int CONDEMNING = TrustScore.WORST_TIER - TrustScore.UNKNOWN_TIER;

    /** A program that reports in a loop must not condemn a node for longer than two half-lives. */
    private static final double MAX_WEIGHT = 10;

    /** @param weight counts the reports, each faded until {@code atMillis} */
    private record Reports(double weight, long atMillis, String reason) {}

    private final long halfLifeMillis;
    private final Map<NodeId, Reports> reported = new TreeMap<>();
    private Set<NodeId> banned = Set.of();

    HostJudgements(long halfLifeMillis) {
        this.halfLifeMillis = halfLifeMillis;
    }

    /** Takes back a row of {@link TrustTables#REPORTED}, and returns whether it could be read. */
    boolean restore(byte[] key, byte[] value) {
        ByteReader in = new ByteReader(value);
        Reports reports = new Reports(in.u32() / 1_000.0, in.i64(), in.text(PeerReport.MAX_REASON_BYTES));
        return NodeId.decode(key)
                .then(node -> in.finish(() -> {
                    reported.put(node, reports);
                    return node;
                }))
                .isOk();
    }

    /** Replaces the bans, which the gateway stores. Returns the nodes whose ban has begun or ended. */
    List<NodeId> ban(Set<NodeId> all) {
        Set<NodeId> before = banned;
        banned = Set.copyOf(all);
        return Stream.concat(before.stream(), all.stream())
                .filter(node -> before.contains(node) != all.contains(node))
                .sorted()
                .toList();
    }

    /** Returns the nodes whose scores may have changed. */
    List<NodeId> report(PeerReport report, long wallMillis, Step out) {
        NodeId node = report.subject();
        List<NodeId> changed = new ArrayList<>(List.of(node));
        if (!reported.containsKey(node) && reported.size() >= MAX_REPORTED) {
            NodeId faintest =
                    Collections.min(reported.keySet(), Comparator.comparingDouble(it -> weight(it, wallMillis)));
            withdraw(faintest, out);
            changed.add(faintest);
        }
        double weight = Math.min(MAX_WEIGHT, weight(node, wallMillis) + 1);
        reported.put(node, new Reports(weight, wallMillis, report.reason()));
        out.write(Write.put(
                TrustTables.REPORTED,
                node.toArray(),
                new ByteWriter()
                        .u32(Math.round(weight * 1_000))
                        .i64(wallMillis)
                        .text(report.reason())
                        .toArray()));
        return changed;
    }

    void withdraw(NodeId node, Step out) {
        if (reported.remove(node) != null) {
            out.write(Write.delete(TrustTables.REPORTED, node.toArray()));
        }
    }

    Set<NodeId> reported() {
        return Collections.unmodifiableSet(reported.keySet());
    }

    boolean isJudged(NodeId node) {
        return banned.contains(node) || reported.containsKey(node);
    }

    /** Each report halves the score, and moves the node one tier further below a stranger. */
    TrustScore applyTo(TrustScore earned, long wallMillis) {
        NodeId node = earned.node();
        int reports = count(node, wallMillis);
        if (banned.contains(node) || reports >= CONDEMNING) {
            return new TrustScore(node, TrustLevel.DISTRUSTED, 0, TrustScore.WORST_TIER, false, banned.contains(node));
        }
        return reports == 0 || earned.verdict() == TrustLevel.DISTRUSTED
                ? earned
                : new TrustScore(
                        node,
                        TrustLevel.UNSCORED,
                        earned.score() / (1 << reports),
                        Math.max(earned.tier(), TrustScore.UNKNOWN_TIER + reports));
    }

    /** Returns nothing if no judgement counts against the node. */
    List<String> explain(NodeId node, long wallMillis) {
        List<String> sentences = new ArrayList<>();
        if (banned.contains(node)) {
            sentences.add(
                    "The node is banned, so this node neither connects to it nor uses it as a relay or a holder.");
        }
        Reports reports = reported.get(node);
        int count = count(node, wallMillis);
        if (reports != null && count > 0) {
            sentences.add(
                    "The host has reported the node, and with age that counts as " + Plurals.count(count, "report")
                            + "; " + CONDEMNING + " make a node distrusted. The last was made at "
                            + Instant.ofEpochMilli(reports.atMillis()).truncatedTo(ChronoUnit.SECONDS) + ": "
                            + reports.reason());
        }
        if (!sentences.isEmpty()) {
            sentences.add("The other reasons describe only what the node has earned.");
        }
        return sentences;
    }

    private int count(NodeId node, long wallMillis) {
        return (int) Math.round(weight(node, wallMillis));
    }

    private double weight(NodeId node, long wallMillis) {
        Reports reports = reported.get(node);
        return reports == null
                ? 0
                : new Reputation(0, reports.weight(), reports.atMillis())
                        .decayedTo(wallMillis, halfLifeMillis)
                        .bad();
    }
}
