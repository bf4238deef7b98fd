package org.nonos.mesh.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import org.nonos.mesh.benchmarks.air.Fountains;
import org.nonos.mesh.benchmarks.capsule.BesideNode;
import org.nonos.mesh.benchmarks.capsule.CapsuleRuns;
import org.nonos.mesh.benchmarks.flood.Flood;
import org.nonos.mesh.benchmarks.groth16.BesideSnarkjs;
import org.nonos.mesh.benchmarks.groth16.Bn254BesideSnarkjs;
import org.nonos.mesh.benchmarks.micro.Micro;
import org.nonos.mesh.benchmarks.node.CircuitBuild;
import org.nonos.mesh.benchmarks.node.FullTables;
import org.nonos.mesh.benchmarks.node.LargeShares;
import org.nonos.mesh.benchmarks.node.LegLoss;
import org.nonos.mesh.benchmarks.node.StartUp;
import org.nonos.mesh.benchmarks.node.Transfer;
import org.nonos.mesh.benchmarks.onion.FareCost;
import org.nonos.mesh.benchmarks.onion.HeldCircuits;
import org.nonos.mesh.benchmarks.onion.Rotation;
import org.nonos.mesh.benchmarks.state.FilledStore;
import org.nonos.mesh.benchmarks.state.Growth;
import org.nonos.mesh.benchmarks.state.Reconcile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs benchmarks by name and prints their figures as markdown tables. */
@Command(
        name = "benchmarks",
        mixinStandardHelpOptions = true,
        description = "Measures the node on this machine and prints markdown tables.")
public final class Benchmarks implements Callable<Integer> {

    private static final Set<String> NAMES = Set.of(
            "transfer",
            "large-shares",
            "legs",
            "circuits",
            "held",
            "startup",
            "micro",
            "groth16",
            "bn254",
            "flood",
            "rotation",
            "reconcile",
            "growth",
            "full-tables",
            "runs",
            "programs",
            "fountain",
            "fares");

    /** They start no nodes. */
    private static final Set<String> IN_THIS_PROCESS =
            Set.of("micro", "groth16", "bn254", "reconcile", "fountain", "fares");

    @Parameters(
            arity = "1..*",
            paramLabel = "NAME",
            description =
                    "transfer, legs, circuits, held, startup, flood, groth16, bn254, micro, or all of these; rotation,"
                            + " reconcile, growth, full-tables, runs, programs, fountain, fares, large-shares")
    Set<String> names = Set.of();

    @Option(
            names = "--megabytes",
            defaultValue = "64",
            description = "size of a capsule in transfer and legs (default: 64)")
    long megabytes = 64;

    @Option(names = "--runs", defaultValue = "5", description = "runs of transfer, legs and startup (default: 5)")
    int runs = 5;

    @Option(names = "--circuits", defaultValue = "200", description = "circuits to build (default: 200)")
    int circuits = 200;

    @Option(
            names = "--records",
            defaultValue = "1000000",
            description = "receipts in reconcile, and capsules in growth and full-tables (default: 1000000)")
    int records = 1_000_000;

    @Option(
            names = "--sources",
            defaultValue = "1",
            description = "in growth: nodes from which a newcomer catches up, 0 to 2 (default: 1)")
    int sources = 1;

    @Option(
            names = "--round-trip-millis",
            defaultValue = "0",
            description = "in growth: the delay of the line between the newcomer and its one source (default: 0)")
    int roundTripMillis;

    @Option(
            names = "--stores",
            description =
                    "in growth and full-tables: the folder for the filled stores, which can be used again for fourteen hours (default: target/growth)")
    Path stores = Path.of("target", "growth");

    @Option(names = "--minutes", defaultValue = "11", description = "how long rotation runs (default: 11)")
    int minutes = 11;

    @Option(
            names = "--system",
            defaultValue = "named",
            description = "in flood: how false receipts claim to be proven, named or triptych (default: named)")
    Flood.FalseProofs system = Flood.FalseProofs.NAMED;

    @Option(names = "--only", defaultValue = "", description = "a regular expression over names in micro")
    String only = "";

    public static void main(String[] args) {
        System.exit(new CommandLine(new Benchmarks())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws Exception {
        boolean all = names.contains("all");
        for (String name : names) {
            if (!all && !NAMES.contains(name)) {
                System.err.println("error: there is no benchmark \"" + name + "\"; there are " + NAMES + " and all");
                return CommandLine.ExitCode.USAGE;
            }
        }
        String machine = Machine.describe();
        if (all || !IN_THIS_PROCESS.containsAll(names)) {
            System.setProperty("mesh.node-jar", Jars.node().toString());
        }
        StringBuilder tables = new StringBuilder(machine).append("\n\n");
        if (all || names.contains("startup")) {
            tables.append(StartUp.run(runs).markdown());
        }
        if (all || names.contains("circuits")) {
            tables.append(CircuitBuild.run(circuits).markdown());
        }
        if (all || names.contains("transfer")) {
            tables.append(Transfer.run(megabytes * 1_000_000, runs).markdown());
        }
        if (all || names.contains("legs")) {
            tables.append(LegLoss.run(megabytes * 1_000_000, runs).markdown());
        }
        if (all || names.contains("held")) {
            tables.append(HeldCircuits.run().markdown());
        }
        if (all || names.contains("flood")) {
            tables.append(Flood.run(system).markdown());
        }
        if (names.contains("large-shares")) {
            tables.append(LargeShares.run().markdown());
        }
        if (names.contains("rotation")) {
            tables.append(Rotation.run(minutes).markdown());
        }
        if (names.contains("reconcile")) {
            tables.append(Reconcile.run(records).markdown());
        }
        if (names.contains("fountain")) {
            tables.append(Fountains.run().markdown());
        }
        if (names.contains("fares")) {
            tables.append(FareCost.run().markdown());
        }
        if (names.contains("runs")) {
            tables.append(CapsuleRuns.run());
        }
        if (names.contains("programs")) {
            tables.append(BesideNode.run());
        }
        if (names.contains("growth")) {
            tables.append(Growth.run(records, sources, Duration.ofMillis(roundTripMillis), stores)
                    .markdown());
        }
        if (names.contains("full-tables")) {
            tables.append(FullTables.run(FilledStore.crowdedIn(stores, records)).markdown());
        }
        if (all || names.contains("bn254")) {
            tables.append(Bn254BesideSnarkjs.run().markdown());
        }
        if (all || names.contains("groth16")) {
            tables.append(BesideSnarkjs.run().markdown());
        }
        if (all || names.contains("micro")) {
            tables.append(Micro.run(only).markdown());
        }
        System.out.println();
        System.out.println(tables);
        return CommandLine.ExitCode.OK;
    }
}
