package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.commons.statistics.distribution.BetaDistribution;
import org.nonos.mesh.protocol.layer.Layer;

/** What a run has shown, and which invariants broke. */
final class RunResult {

    private static final int MOST_EXAMPLES = 3;

    private final Map<String, Integer> refusals = new TreeMap<>();
    private final Distribution wordMillis = new Distribution();
    private final Distribution fetchMillis = new Distribution();
    private final Distribution lookupMillis = new Distribution();
    private final Distribution radii = new Distribution();
    private final Distribution links = new Distribution();
    private final Distribution pins = new Distribution();
    private final Distribution bytesPerSecond = new Distribution();
    private final Traffic traffic = new Traffic();
    private final Map<Invariant, Tally> tallies = new EnumMap<>(Invariant.class);
    private final Attempts fetches = new Attempts("fetches", Invariant.FETCHED, this);
    private final Attempts visits = new Attempts("visits", Invariant.VISITED, this);
    private final Attempts reads = new Attempts("zone reads", Invariant.READ, this);
    private final Attempts shares = new Attempts("shares", Invariant.SHARED, this);
    private final Attempts guestReads = new Attempts("reads by guests", Invariant.READ, this);
    private final List<Census> censuses = new ArrayList<>();
    private long nodeMillis = 1;
    private int published;
    private final TrustShares trust = new TrustShares();
    private final GossipLog gossip;

    RunResult(GossipLog gossip) {
        this.gossip = gossip;
    }

    /** How often an invariant was looked at, and held. */
    private static final class Tally {
        long all;
        long good;
        final Set<String> examples = new LinkedHashSet<>();
    }

    /** From now on it is broken unless it is sampled. */
    void expect(Invariant invariant) {
        tallies.putIfAbsent(invariant, new Tally());
    }

    Attempts fetches() {
        return fetches;
    }

    /** What the first node makes of the mesh's size, itself included. */
    record Census(long minute, int running, int records, int counted) {}

    List<Census> censuses() {
        return censuses;
    }

    List<Attempts> attempts() {
        return List.of(fetches, visits, reads, shares, guestReads);
    }

    Attempts shares() {
        return shares;
    }

    Attempts guestReads() {
        return guestReads;
    }

    Attempts reads() {
        return reads;
    }

    Attempts visits() {
        return visits;
    }

    void look(Invariant invariant, boolean holds, Supplier<String> example) {
        Tally tally = tallies.computeIfAbsent(invariant, first -> new Tally());
        tally.all++;
        if (holds) {
            tally.good++;
        } else if (tally.examples.size() < MOST_EXAMPLES) {
            tally.examples.add(example.get());
        }
    }

    void published() {
        published++;
    }

    void refused(String sentence) {
        refused(sentence, 1);
    }

    void refused(String sentence, int times) {
        refusals.merge(sentence, times, Integer::sum);
    }

    Distribution wordMillis() {
        return wordMillis;
    }

    Distribution fetchMillis() {
        return fetchMillis;
    }

    Distribution lookupMillis() {
        return lookupMillis;
    }

    Distribution radii() {
        return radii;
    }

    Distribution links() {
        return links;
    }

    Distribution pins() {
        return pins;
    }

    /** All that one node sent in the time that it ran. */
    void sent(Traffic sent, long upMillis) {
        nodeMillis += upMillis;
        traffic.add(sent);
        bytesPerSecond.add(
                1_000 * Arrays.stream(Layer.values()).mapToLong(sent::bytesOf).sum() / Math.max(1, upMillis));
    }

    TrustShares trust() {
        return trust;
    }

    /** Those that hold less often than they must, or were expected and never sampled. */
    List<Invariant> broken() {
        return tallies.entrySet().stream()
                .filter(it -> !it.getKey().holds(it.getValue().good, it.getValue().all))
                .map(Map.Entry::getKey)
                .toList();
    }

    double rate(Invariant invariant) {
        return (double) tallies.getOrDefault(invariant, new Tally()).good / count(invariant);
    }

    long count(Invariant invariant) {
        return tallies.getOrDefault(invariant, new Tally()).all;
    }

    /** For people: a table of Markdown. */
    List<String> table() {
        List<String> rows = new ArrayList<>(List.of("| figure | value |", "|---|---|"));
        rows.add(row("capsules published", "%d", published));
        rows.add(times("found by a node", wordMillis));
        if (lookupMillis.count() > 0) {
            rows.add(row("radius at the end: least, most", "%d, %d", radii.at(0), radii.at(1)));
            rows.add(times("asked for by place", lookupMillis));
        }
        rows.add(times("fetched", fetchMillis));
        attempts().forEach(it -> rows.addAll(it.rows()));
        censuses.forEach(it -> rows.add(row(
                "nodes in minute " + it.minute() + ": running; the first has records of, counts",
                "%d; %d, %d",
                it.running(),
                it.records(),
                it.counted())));
        rows.addAll(gossip.rows(nodeMillis));
        rows.add(row("links of a node: fewest, median, most", "%d, %d, %d", links.at(0), links.at(0.5), links.at(1)));
        rows.add(row(
                "nodes that a node has pinned: fewest, median, most",
                "%d, %d, %d",
                pins.at(0),
                pins.at(0.5),
                pins.at(1)));
        rows.add(row("sent by a node: median, most", "%d, %d B/s", bytesPerSecond.at(0.5), bytesPerSecond.at(1)));
        for (Layer layer : Layer.values()) {
            rows.add(row(
                    "sent by a node, " + (layer == Layer.GATEWAY ? "cells" : layer.id()),
                    "%.0f B/s",
                    1_000.0 * traffic.bytesOf(layer) / nodeMillis));
        }
        traffic.byKind()
                .forEach((kind, count) -> rows.add(row(
                        "messages of a node and hour, " + kind,
                        "%.0f of %d bytes",
                        3_600_000.0 * count.frames() / nodeMillis,
                        count.bytes() / count.frames())));
        rows.addAll(trust.rows());
        refusals.forEach((sentence, times) -> rows.add(row("refused: " + sentence, "%d", times)));
        tallies.forEach((invariant, tally) -> rows.add(row(
                invariant.sentence(),
                "%d of %d%s%s%s",
                tally.good,
                tally.all,
                confidence(tally),
                invariant.holds(tally.good, tally.all) ? "" : " **broken**",
                tally.examples.isEmpty() ? "" : "; not: " + String.join(", ", tally.examples))));
        return rows;
    }

    /** The one-sided Clopper-Pearson bound, rounded down. */
    private static String confidence(Tally tally) {
        if (tally.all == 0) {
            return ", never sampled";
        }
        double bound = tally.good == 0
                ? 0
                : BetaDistribution.of((double) tally.good, tally.all - tally.good + 1.0)
                        .inverseCumulativeProbability(0.05);
        return String.format(Locale.ROOT, ", at least %.1f %%", Math.floor(1_000 * bound) / 10);
    }

    static String times(String what, Distribution millis) {
        return row(
                what + ": how often; median, 99th percentile, worst time",
                "%d; %.1f s, %.1f s, %.1f s",
                millis.count(),
                millis.at(0.5) / 1e3,
                millis.at(0.99) / 1e3,
                millis.at(1) / 1e3);
    }

    static String row(String name, String format, Object... values) {
        return String.format(Locale.ROOT, "| " + name.replace("%", "%%") + " | " + format + " |", values);
    }
}
