package org.nonos.mesh.simulator.mesh;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code simulator crowd} prints one row for each seed, and exits with status 1 if an honest node's fetch failed. */
@Command(
        name = "crowd",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures how fast a new capsule reaches whole nodes that all fetch it at once.")
public final class CrowdCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--nodes", description = "the number of nodes, including the publisher")
    private int nodes = 100;

    @Option(names = "--publisher-mbit", description = "the publisher's uplink in Mbit/s")
    private double publisherMbit = 100;

    @Option(names = "--fetcher-mbit", description = "every other node's uplink in Mbit/s")
    private double fetcherMbit = 100;

    @Option(
            names = "--uplinks-mbit",
            split = ",",
            description = "an uplink for each node, the publisher's first; this replaces the three options above")
    private List<Integer> uplinksMbit = List.of();

    @Option(names = "--delay-millis", description = "the one-way delay of every link; 0 draws delays of 5 to 85 ms")
    private int delayMillis;

    @Option(names = "--megabytes", description = "the capsule's size")
    private double megabytes = 20;

    @Option(names = "--inserted-megabytes", description = "measure an update in which only this much is new")
    private double insertedMegabytes;

    @Option(names = "--nat", description = "the share of the honest fetchers that cannot be dialled")
    private double nat;

    @Option(names = "--liars", description = "the share of the nodes that lie")
    private double liars;

    @Option(
            names = "--conducts",
            split = ",",
            defaultValue = "taking,stalling,false_bitmaps,false_referrals,forged_referrals,false_shards,greedy",
            description = "the behaviours that are dealt out to the liars in turn")
    private List<String> conducts = List.of();

    @Option(names = "--publisher-leaves", description = "kill the publisher once it has delivered every part once")
    private boolean publisherLeaves;

    @Option(names = "--settle-seconds", description = "the time between the last node's arrival and the publication")
    private int settleSeconds = 120;

    @Option(
            names = {"--seed", "--seeds"},
            split = ",",
            defaultValue = "1",
            description = "one run is made for each seed")
    private List<Long> seeds = List.of();

    @Option(names = "--verbose", description = "also print the last state of each fetch, with its legs")
    private boolean verbose;

    @Override
    public Integer call() {
        CrowdLines lines = lines();
        List<CrowdPlan> plans = seeds.stream().map(this::plan).toList();
        PrintWriter out = new PrintWriter(line().getOut(), true);
        PrintWriter err = new PrintWriter(line().getErr(), true);
        out.println("| seed | fetched | median, s | last, s | bound, s | last / bound | publisher's copies"
                + " | copies sent per fetcher | bytes | skew | idle | circuits |");
        out.println("|---".repeat(12) + "|");
        boolean failed = false;
        for (CrowdPlan plan : plans) {
            Crowd.Outcome outcome = Crowd.run(plan, lines, err::println);
            out.println(row(plan, outcome));
            outcome.failures().forEach((node, reason) -> err.println(node + " failed: " + reason));
            if (verbose) {
                outcome.transfers().forEach((node, transfer) -> err.println(node + ": " + transfer));
            }
            failed |= !outcome.failures().isEmpty();
        }
        return failed ? 1 : 0;
    }

    /** The times are those of the successful fetches. */
    private static String row(CrowdPlan plan, Crowd.Outcome outcome) {
        Distribution millis = outcome.successMillis();
        return String.format(
                Locale.ROOT,
                "| %d | %d of %d | %.1f | %.1f | %.1f | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f | %d |",
                plan.seed(),
                millis.count(),
                plan.honestFetchers(),
                millis.at(0.5) / 1e3,
                millis.at(1) / 1e3,
                plan.boundSeconds(),
                millis.at(1) / 1e3 / plan.boundSeconds(),
                outcome.publisherCopies(),
                outcome.copiesPerFetcher(),
                outcome.factors().bytes(),
                outcome.factors().skew(),
                outcome.factors().idle(),
                outcome.circuits());
    }

    private CrowdLines lines() {
        require(delayMillis >= 0 && delayMillis <= 1_000, "--delay-millis must be 0 to 1000.");
        CrowdLines lines = new CrowdLines(uplinksMbit, delayMillis);
        if (!uplinksMbit.isEmpty()) {
            require(
                    uplinksMbit.size() >= 4 && Collections.min(uplinksMbit) >= 1,
                    "--uplinks-mbit needs at least four rates of at least 1 Mbit/s.");
            nodes = uplinksMbit.size();
            publisherMbit = uplinksMbit.getFirst();
            fetcherMbit = lines.fetcherMbit();
        }
        return lines;
    }

    private CrowdPlan plan(long seed) {
        long lying = Math.round(liars * nodes);
        require(nodes >= 4 && nodes <= 10_000, "--nodes must be 4 to 10000.");
        require(publisherMbit >= 0.1 && fetcherMbit >= 0.1, "An uplink must have at least 0.1 Mbit/s.");
        require(megabytes >= 0.001 && megabytes <= 1_000, "--megabytes must be 0.001 to 1000.");
        require(
                insertedMegabytes >= 0 && insertedMegabytes <= megabytes - 0.001,
                "--inserted-megabytes must be at least 0, and less than --megabytes.");
        require(nat >= 0 && nat <= 1, "--nat must be a share from 0 to 1.");
        require(
                liars >= 0 && lying <= nodes - 2,
                "--liars must be a share, such as 0.2, that leaves an honest fetcher.");
        require(settleSeconds >= 0, "--settle-seconds must not be negative.");
        require(!conducts.isEmpty(), "--conducts must name a behaviour.");
        List<Conduct> kinds = conducts.stream().map(this::conduct).toList();
        List<Conduct> dealt = IntStream.range(0, (int) lying)
                .mapToObj(i -> kinds.get(i % kinds.size()))
                .toList();
        int bytes = (int) Math.round(megabytes * 1e6);
        int inserted = (int) Math.round(insertedMegabytes * 1e6);
        return new CrowdPlan(
                nodes, publisherMbit, fetcherMbit, bytes, inserted, nat, dealt, publisherLeaves, settleSeconds, seed);
    }

    private Conduct conduct(String typed) {
        List<String> names = Arrays.stream(Conduct.values())
                .filter(conduct -> conduct != Conduct.HONEST)
                .map(conduct -> conduct.name().toLowerCase(Locale.ROOT))
                .toList();
        String name = typed.toLowerCase(Locale.ROOT).replace('-', '_');
        require(names.contains(name), "There is no hostile behaviour \"" + typed + "\". Choose from " + names + ".");
        return Conduct.valueOf(name.toUpperCase(Locale.ROOT));
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(line(), message);
        }
    }

    private CommandLine line() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
