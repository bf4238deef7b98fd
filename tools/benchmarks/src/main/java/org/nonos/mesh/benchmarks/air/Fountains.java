package org.nonos.mesh.benchmarks.air;

import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Fountain;
import org.nonos.mesh.protocol.air.FountainDecoder;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.air.ObjectKind;
import org.nonos.mesh.protocol.layer.Realm;

/** A megabyte through the fountain, in the frames of a satellite and of LoRa. Signatures are not part of it. */
public final class Fountains {

    private static final int OBJECT_BYTES = 1_000_000;
    private static final int WARM_RUNS = 3;

    private Fountains() {}

    public static Report run() {
        Report report = new Report(
                "Fountain, 1 MB",
                "frames",
                "lost",
                "k",
                "runs",
                "extra symbols: mean, most",
                "k, k + 1, k + 2 fail",
                "a sum, median",
                "decoding, median");
        row(report, AirFrame.MAX_BYTES, 10, 400);
        row(report, AirFrame.LORA_BYTES, 30, 20);
        return report;
    }

    private record Run(int extra, double sumMicros, double decodingMillis) {}

    private static void row(Report report, int frameBytes, int lostPercent, int count) {
        int symbolBytes = frameBytes - AirSymbol.OVERHEAD_BYTES;
        Random random = new Random(1);
        List<Run> runs = Stream.generate(() -> once(symbolBytes, lostPercent, random))
                .limit(WARM_RUNS + count)
                .toList()
                .subList(WARM_RUNS, WARM_RUNS + count);
        IntSummaryStatistics extra = runs.stream().mapToInt(Run::extra).summaryStatistics();
        report.row(
                frameBytes + " bytes",
                lostPercent + " %",
                "" + Math.ceilDiv(OBJECT_BYTES, symbolBytes),
                "" + count,
                String.format(Locale.ROOT, "%.1f, %d", extra.getAverage(), extra.getMax()),
                IntStream.range(0, 3)
                        .mapToObj(had -> 100
                                        * runs.stream()
                                                .filter(run -> run.extra > had)
                                                .count()
                                        / count + " %")
                        .collect(Collectors.joining(", ")),
                median(runs, Run::sumMicros) + " µs",
                median(runs, Run::decodingMillis) + " ms");
    }

    private static long median(List<Run> runs, ToDoubleFunction<Run> figure) {
        return Math.round(runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2]);
    }

    private static Run once(int symbolBytes, int lostPercent, Random random) {
        byte[] object = new byte[OBJECT_BYTES];
        random.nextBytes(object);
        Fountain fountain =
                new Fountain(ObjectHead.of(new Realm("benchmark"), ObjectKind.CAPSULE, object, symbolBytes), object);
        int pieces = fountain.head().symbols();
        FountainDecoder decoder = new FountainDecoder(fountain.head());
        long sumNanos = 0;
        long decodingNanos = 0;
        int sums = 0;
        int taken = 0;
        for (int number = 0; !decoder.isComplete(); number++) {
            if (random.nextInt(100) >= lostPercent) {
                long began = System.nanoTime();
                byte[] symbol = fountain.symbol(number);
                long made = System.nanoTime();
                decoder.add(number, symbol);
                decodingNanos += System.nanoTime() - made;
                sumNanos += number < pieces ? 0 : made - began;
                sums += number < pieces ? 0 : 1;
                taken++;
            }
        }
        long began = System.nanoTime();
        byte[] solved = decoder.solve();
        decodingNanos += System.nanoTime() - began;
        if (!Arrays.equals(solved, object)) {
            throw new IllegalStateException("the fountain gave other bytes");
        }
        return new Run(taken - pieces, sumNanos / 1e3 / sums, decodingNanos / 1e6);
    }
}
