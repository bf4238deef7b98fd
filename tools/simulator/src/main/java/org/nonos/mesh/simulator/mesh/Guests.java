package org.nonos.mesh.simulator.mesh;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

/** Readers from outside, each with a new node that dials a link's mirror, reads, and is never seen again. */
final class Guests {
    /** For the dial and the mirror's record, which the command awaits. */
    private static final long LINK_MICROS = 1_000_000;
    /** One in so many stays as for a large file, and so past the timers of all layers. */
    private static final int SLOW_ONE_IN = 10;

    private static final long SLOW_MILLIS = 180_000;
    private static final int FIRST_NUMBER = 10_000;
    private static final int ADDRESSES = 7_000;

    private final MeshSettings settings;
    private final SimulatedNetwork network;
    private final LaptopUsers users;
    private final VirtualTime time;
    private final SplittableRandom random;
    private final RunResult result;
    private final Set<ByteBuffer> ids = new HashSet<>();

    Guests(
            MeshSettings settings,
            SimulatedNetwork network,
            LaptopUsers users,
            VirtualTime time,
            SplittableRandom random,
            RunResult result) {
        this.settings = settings;
        this.network = network;
        this.users = users;
        this.time = time;
        this.random = random;
        this.result = result;
    }

    void arrive() {
        result.guestReads().plan();
        users.anyZone().ifPresentOrElse(this::arrive, result.guestReads()::skip);
    }

    private void arrive(LaptopUsers.Shared zone) {
        long stayMillis = ids.size() % SLOW_ONE_IN == 0 ? SLOW_MILLIS : 0;
        SimulatedNode guest = new SimulatedNode(
                new SimulatedNode.Traits(
                        FIRST_NUMBER + ids.size() % ADDRESSES, random.nextBoolean(), 0, Conduct.HONEST),
                random.split(),
                time,
                network);
        if (settings.fault() != PlantedFault.UNMARKED_GUESTS) {
            guest.becomeGuest();
        }
        ids.add(ByteBuffer.wrap(guest.id().toArray()));
        network.add(guest);
        guest.start(settings);
        guest.dial(zone.mirror());
        guest.after(
                LINK_MICROS,
                () -> users.read(
                        guest,
                        zone,
                        result.guestReads(),
                        () -> time.afterMillis(stayMillis, () -> network.remove(guest))));
    }

    /** Searches all that these nodes have stored for the id of any guest, and their records for those that have left. */
    void searchForTraces(List<SimulatedNode> members) {
        if (ids.isEmpty()) {
            return;
        }
        for (SimulatedNode node : members) {
            List<String> tables = Arrays.stream(Layer.values())
                    .flatMap(layer -> node.disk(layer).rows().stream())
                    .filter(row -> namesGuest(row.key()) || namesGuest(Objects.requireNonNull(row.value())))
                    .map(Write::table)
                    .distinct()
                    .toList();
            boolean known = node.isAlive()
                    && node.program().records().stream().anyMatch(id -> !node.isLinked(id) && namesGuest(id.toArray()));
            result.look(Invariant.TRACELESS, tables.isEmpty() && !known, () -> node + " " + tables);
        }
    }

    private boolean namesGuest(byte[] bytes) {
        return IntStream.rangeClosed(0, bytes.length - Bytes32.LENGTH)
                .anyMatch(at -> ids.contains(ByteBuffer.wrap(bytes, at, Bytes32.LENGTH)));
    }
}
