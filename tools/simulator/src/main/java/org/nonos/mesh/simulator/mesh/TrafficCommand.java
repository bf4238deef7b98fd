package org.nonos.mesh.simulator.mesh;

import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Bytes32;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code simulator traffic}: one node's gossip in meshes that are too large to be run whole. */
@Command(
        name = "traffic",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures what a node's gossip sends in a mesh of a given size, with records alone.")
public final class TrafficCommand implements Runnable {

    private static final RadiusRule RULE = new RadiusRule(1_024);
    private static final double STORER_SHARE = 0.31;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--nodes", split = ",", defaultValue = "1000,10000,100000", description = "nodes online")
    private List<Integer> sizes = List.of();

    @Option(names = "--minutes", description = "how long items come")
    private int minutes = 60;

    @Option(names = "--roll-entries", description = "lines and door lists that a node signs in a day online")
    private double rollEntries = 10;

    @Option(names = "--seed", description = "of all randomness")
    private long seed = 1;

    @Override
    public void run() {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        if (minutes < 1
                || !(rollEntries >= 0.1 && rollEntries <= 100)
                || sizes.stream().anyMatch(nodes -> nodes < 100 || nodes > 1_000_000)) {
            throw new ParameterException(
                    line, "--nodes takes 100 to 1000000, --minutes at least 1, --roll-entries 0.1 to 100");
        }
        PrintWriter out = new PrintWriter(line.getOut(), true);
        out.printf(
                "seed %d%n%n| nodes | radius | items a second | delivered | sent by a node |%n|---|---|---|---|---|%n",
                seed);
        for (int nodes : sizes) {
            SplittableRandom random = new SplittableRandom(seed);
            int radius = RULE.next(0, (int) (STORER_SHARE * nodes));
            GossipLoad.Figures found = Cryptography.STAND_IN.within(
                    () -> new GossipLoad(radius, random).run(sources(nodes, radius, random), 60_000L * minutes));
            out.printf(
                    Locale.ROOT,
                    "| %d | %d | %.2f | %.2f %% | %.2f kB/s |%n",
                    nodes,
                    radius,
                    found.itemsPerSecond(),
                    100 * found.deliveredShare(),
                    found.bytesPerSecond() / 1e3);
        }
    }

    /** Offers are most of the records, and real ones, so that gossip spreads them by place; the others only have their size. */
    private List<GossipLoad.Source> sources(int nodes, int radius, SplittableRandom random) {
        double near = (double) nodes / (1 << radius);
        IdentityKey holder = new IdentityKey(bytes(IdentityKey.SEED_BYTES, random));
        return List.of(
                new GossipLoad.Source(GossipKind.ROLL_LINE, rollEntries * nodes, () -> bytes(170, random)),
                new GossipLoad.Source(GossipKind.RING, 45, () -> bytes(32 * Math.min(nodes, 1_024), random)),
                new GossipLoad.Source(GossipKind.MANIFEST, near, () -> bytes(200, random)),
                new GossipLoad.Source(GossipKind.RECEIPT, near, () -> bytes(420, random)),
                new GossipLoad.Source(GossipKind.RECEIPT, 4 * near, () -> bytes(1_550, random)),
                new GossipLoad.Source(
                        GossipKind.HOLDER,
                        20 * near,
                        () -> Holder.sign(
                                        Bytes32.of(ByteBuffer.allocate(Bytes32.LENGTH)
                                                .putLong(random.nextLong() >>> radius)
                                                .array()),
                                        0,
                                        1_440,
                                        holder)
                                .encode()));
    }

    private static byte[] bytes(int length, SplittableRandom random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
