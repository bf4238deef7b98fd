package org.nonos.mesh.simulator.mesh;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code simulator valley}: radio stations that find each other. */
@Command(
        name = "valley",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures how whole nodes find each other on one LoRa channel.")
public final class ValleyCommand implements Runnable {

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--stations", description = "2 to 500")
    private int stations = 50;

    @Option(names = "--spreading-factor", description = "7 to 12")
    private int spreadingFactor = 9;

    @Option(names = "--hours", description = "how long each run lasts")
    private int hours = 3;

    @Option(names = "--seeds", split = ",", defaultValue = "1", description = "one run for each")
    private List<Long> seeds = List.of();

    @Override
    public void run() {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        if (stations < 2 || stations > 500 || spreadingFactor < 7 || spreadingFactor > 12 || hours < 1) {
            throw new ParameterException(
                    line, "--stations takes 2 to 500, --spreading-factor 7 to 12, --hours at least 1");
        }
        PrintWriter out = new PrintWriter(line.getOut(), true);
        out.printf(
                "| seed | all known after | busiest 10 minutes | mean | beacons | not linked with their village |%n|---|---|---|---|---|---|%n");
        for (long seed : seeds) {
            Valley.Outcome found = new Valley(spreadingFactor, seed).run(stations, hours * 3_600_000L);
            out.printf(
                    Locale.ROOT,
                    "| %d | %s | %.1f %% | %.1f %% | %d | %d |%n",
                    seed,
                    found.allKnownMillis() < 0 ? "never" : Math.ceilDiv(found.allKnownMillis(), 60_000) + " min",
                    100 * found.busiestShare(),
                    100 * found.meanShare(),
                    found.frames(),
                    found.unlinked());
        }
    }
}
