package org.nonos.mesh.simulator.mesh;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.trust.fee.FeeSettings;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code simulator fees}: how many circuits can be paid, and among how many a payer hides. */
@Command(
        name = "fees",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Lets whole nodes download from each other, and counts what they can pay without money.")
public final class FeesCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--nodes", description = "how many")
    private int nodes = 100;

    @Option(names = "--hours", description = "of downloads, after two quiet ones; the second half is measured")
    private int hours = 24;

    @Option(names = "--downloads", description = "of each node in an hour")
    private double downloads = 2;

    @Option(names = "--mebibytes", description = "of each download")
    private int mebibytes = 16;

    @Option(names = "--nat", description = "share of nodes that nobody can dial, and that relay nothing")
    private double nat = 0.3;

    @Option(
            names = "--takers",
            description = "share of nodes, of those behind NAT, that serve nothing and take ten times as much")
    private double takers;

    @Option(names = "--ordered", description = "share of downloads at fare 2, and at fare 3")
    private double ordered;

    @Option(names = "--no-rings", description = "cheques alone")
    private boolean noRings;

    @Option(names = "--seed", description = "of all randomness")
    private long seed = 1;

    /** 1 where the balances of linked nodes do not add up to zero. */
    @Override
    public Integer call() {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        if (nodes < 8
                || nodes > 1_000
                || hours < 1
                || mebibytes < 1
                || mebibytes > 1_024
                || !(downloads > 0 && downloads <= 600)) {
            throw new ParameterException(
                    line,
                    "--nodes takes 8 to 1000, --hours at least 1, --mebibytes 1 to 1024, --downloads more than 0 and up to 600");
        }
        if (!(nat >= 0 && nat <= 0.9 && takers >= 0 && takers <= nat && ordered >= 0 && ordered <= 0.5)) {
            throw new ParameterException(
                    line, "--nat takes a share up to 0.9, --takers up to that of --nat, --ordered up to 0.5");
        }
        PrintWriter out = new PrintWriter(line.getOut(), true);
        out.printf("seed %d, %d nodes%n", seed, nodes);
        long began = System.nanoTime();
        FeeRun.Load load = new FeeRun.Load((mebibytes << 20) / RelayMessage.MAX_DATA_BYTES, downloads, takers, ordered);
        FeeRun.Result found = new FeeRun(plan(nodes, hours, nat, !noRings, seed), load)
                .run((hour, paid) -> out.printf(
                        "hour %d of %d, %.0f %% paid in full, %.0f s%n",
                        hour, hours, 100 * paid, (System.nanoTime() - began) / 1e9));
        print(found, out);
        return found.balances() == found.underWay() ? 0 : 1;
    }

    static RunPlan plan(int nodes, int hours, double nat, boolean rings, long seed) {
        MeshSettings settings = new MeshSettings(
                        new ProofCycles(ProofCycles.DEFAULT_LENGTH_MILLIS),
                        0,
                        PlantedFault.NONE,
                        Cryptography.STAND_IN,
                        RadiusRule.ALWAYS_ZERO,
                        DiscoveryLimits.DEFAULTS.maxRecords())
                .with(new FeeSettings(true, true, 0, rings, Optional.empty()));
        return new RunPlan(nodes, 3_600_000L * hours, seed, nat, 0.01, 900_000, settings, new Scenario(List.of()));
    }

    private static void print(FeeRun.Result found, PrintWriter out) {
        out.printf("%n| nodes that | downloads | paid in full | in part |%n|---|---|---|---|%n");
        found.payments()
                .forEach((role, its) -> out.printf(
                        Locale.ROOT,
                        "| %s | %d | %.1f %% | %.1f %% |%n",
                        switch (role) {
                            case RELAYS_AND_SEEDS -> "relay and seed";
                            case SEEDS_BEHIND_NAT -> "seed from behind NAT";
                            case TAKES -> "only take";
                        },
                        its.all,
                        100.0 * its.inFull / its.all,
                        100.0 * its.inPart / its.all));
        out.printf("%n| fare | nodes that download at it within ten minutes |%n|---|---|%n");
        found.crowds().forEach((fare, crowd) -> out.printf(Locale.ROOT, "| %d | %.1f |%n", fare, crowd));
        out.printf(
                Locale.ROOT,
                "%n%d rings closed, %.2f for a paid circuit; %d searches in vain%n%d units spent; balances add up to %d, %d of that between nodes without a link%n",
                found.ringsClosed(),
                (double) found.ringsClosed() / Math.max(1, found.paidCircuits()),
                found.ringsFailed(),
                found.moved(),
                found.balances(),
                found.underWay());
    }
}
