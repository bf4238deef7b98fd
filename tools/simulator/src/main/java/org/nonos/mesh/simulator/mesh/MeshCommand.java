package org.nonos.mesh.simulator.mesh;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code simulator mesh}: whole nodes for hours or days of virtual time. */
@Command(
        name = "mesh",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = {
            "Runs whole nodes in one process under virtual time, with everything following from the seed.",
            "Prints a table; exit status 1 when an invariant broke. Ctrl-C ends the run with the simulated hour."
        })
public final class MeshCommand implements Callable<Integer> {

    private static final long DAY_MILLIS = 86_400_000;
    private static final int MOST_SCENARIO_BYTES = 16 << 20;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--nodes", description = "how many nodes", defaultValue = "20")
    private int nodes;

    @Option(names = "--days", description = "how long, in days; 0.25 is six hours", defaultValue = "0.25")
    private double days;

    @Option(names = "--seed", description = "of all randomness", defaultValue = "1")
    private long seed;

    @Option(names = "--nat", description = "share of nodes that cannot be dialled", defaultValue = "0.3")
    private double nat;

    @Option(names = "--loss", description = "share of frames that are lost and sent again", defaultValue = "0.01")
    private double loss;

    @Option(
            names = "--publish-every",
            description =
                    "seconds between two publications (default: 120; in long runs more, up to a day for each node)")
    private @Nullable Integer publishSeconds;

    @Option(
            names = "--scenario",
            description = "a file with what else happens; docs/internals/simulator.md has its form")
    private @Nullable Path scenario;

    @Option(
            names = "--crypto",
            description = "${COMPLETION-CANDIDATES} (default: real below " + MeshSettings.LARGE_FROM_NODES + " nodes)",
            converter = CryptographyName.class,
            completionCandidates = CryptographyName.class)
    private @Nullable Cryptography cryptography;

    @Option(names = "--split-at", description = "storers at which the radius rises (default: never, as in real nodes)")
    private @Nullable Integer splitAt;

    @Option(names = "--max-records", description = "records of other nodes that each one keeps")
    private int maxRecords = DiscoveryLimits.DEFAULTS.maxRecords();

    @Option(names = "--allow-shortening", description = "nodes take short paths although they have known full ones")
    private boolean allowShortening;

    @Option(names = "--fault", description = "a fault to plant: ${COMPLETION-CANDIDATES}", defaultValue = "NONE")
    private PlantedFault fault = PlantedFault.NONE;

    @Override
    public Integer call() {
        RunPlan plan = plan();
        PrintWriter out =
                new PrintWriter(Objects.requireNonNull(spec).commandLine().getOut(), true);
        try (Interruption stop = new Interruption(() -> out.println("ending with this simulated hour"))) {
            return run(plan, stop, out);
        }
    }

    private int run(RunPlan plan, Interruption stop, PrintWriter out) {
        Cryptography used = plan.settings().cryptography();
        out.printf("seed %d, %d nodes, %s days, %s cryptography%n", seed, nodes, days, CryptographyName.of(used));
        long emptyBytes = liveBytes();
        long began = System.nanoTime();
        MeshRun run = new MeshRun(plan);
        run.run(hour -> {
            out.printf("hour %d of %.0f, %.0f s%n", hour, 24 * days, (System.nanoTime() - began) / 1e9);
            return !stop.hasHappened();
        });
        double ranDays = Math.round(1_000.0 * run.millis() / DAY_MILLIS) / 1_000.0;
        long heapBytes = liveBytes();
        RunResult found = run.restartAll();
        out.println();
        found.table().forEach(out::println);
        out.println(RunResult.row(
                "memory of a node with its disk, mean",
                "%.1f MiB",
                (heapBytes - emptyBytes) / 1_048_576.0 / run.nodes()));
        out.printf(
                "%nseed %d, %d nodes, %s days in %.0f s, %d MiB of heap%n",
                seed, nodes, ranDays, (System.nanoTime() - began) / 1e9, heapBytes >> 20);
        return found.broken().isEmpty() ? 0 : 1;
    }

    private RunPlan plan() {
        if (nodes < 1
                || nodes > 10_000
                || !(days > 0 && days <= 3_650)
                || publishSeconds != null && publishSeconds < 1) {
            throw wrong("--nodes takes 1 to 10000, --days more than 0 and up to 3650, --publish-every at least 1");
        }
        if (!(nat >= 0 && nat <= 1 && loss >= 0 && loss <= 1)) {
            throw wrong("--nat and --loss take a share from 0 to 1, like 0.3");
        }
        if (splitAt != null && splitAt < RadiusRule.LEAST_SPLIT) {
            throw wrong("--split-at takes " + RadiusRule.LEAST_SPLIT + " or more");
        }
        if (maxRecords < 16 || maxRecords > 65_536) {
            throw wrong("--max-records takes 16 to 65536");
        }
        long millis = Math.round(days * DAY_MILLIS);
        // A capsule for each node and day; in a short run more, so that some two hundred are tried.
        long publishMillis = publishSeconds == null
                ? Math.max(120_000, Math.min(millis / 200, DAY_MILLIS / nodes))
                : 1_000L * publishSeconds;
        boolean small = nodes < MeshSettings.LARGE_FROM_NODES;
        MeshSettings settings = new MeshSettings(
                new ProofCycles(ProofCycles.DEFAULT_LENGTH_MILLIS),
                small ? GatewayLimits.PADDING_HIGH_MILLIS : 0,
                fault,
                Objects.requireNonNullElse(cryptography, small ? Cryptography.REAL : Cryptography.STAND_IN),
                splitAt == null ? RadiusRule.ALWAYS_ZERO : new RadiusRule(splitAt),
                maxRecords);
        return new RunPlan(
                nodes,
                millis,
                seed,
                nat,
                loss,
                publishMillis,
                allowShortening ? settings.shortening() : settings,
                scenario());
    }

    private static long liveBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    /** As people write it. */
    private static final class CryptographyName implements ITypeConverter<Cryptography>, Iterable<String> {

        private static String of(Cryptography cryptography) {
            return cryptography.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        @Override
        public Cryptography convert(String name) {
            return Arrays.stream(Cryptography.values())
                    .filter(it -> of(it).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("real or stand-in, not " + name));
        }

        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Cryptography.values())
                    .map(CryptographyName::of)
                    .iterator();
        }
    }

    private Scenario scenario() {
        Path file = scenario;
        if (file == null) {
            return Scenario.NONE;
        }
        byte[] saved;
        try (InputStream in = Files.newInputStream(file)) {
            saved = in.readNBytes(MOST_SCENARIO_BYTES + 1);
        } catch (IOException e) {
            throw wrong(
                    "cannot read " + file + ": " + (e instanceof NoSuchFileException ? "there is no such file" : e));
        }
        if (saved.length > MOST_SCENARIO_BYTES) {
            throw wrong(file + " has more than 16 MiB, so it is no scenario");
        }
        return switch (SavedText.decode(saved)
                .then(text -> Scenario.read(text.lines().toList()))) {
            case Decoded.Ok<Scenario>(Scenario read) -> read;
            case Decoded.Refused<Scenario>(String _, String sentence) -> throw wrong(file + " " + sentence);
        };
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), sentence);
    }
}
