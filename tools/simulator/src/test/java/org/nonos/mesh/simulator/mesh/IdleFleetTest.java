package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts what the layers of a small mesh send while nobody uses it. The simulator has no pings, and this mesh has no padding. */
@Tag("slow")
class IdleFleetTest {
    private static final long MINUTE_MILLIS = 60_000;
    private static final int NODES = 5;

    /** A frame that travels alone takes a TLS record, the headers of IP and TCP, and an acknowledgement. */
    private static final int PACKET_BYTES = 22 + 52 + 52;

    @Test
    void aMemberOfFiveSpendsFewMegabytesADay() {
        TappedMesh.run(NODES, 0, PlantedFault.NONE, mesh -> {
            mesh.time.passMillis(10 * MINUTE_MILLIS);
            assertThat(megabytesADay(mesh, 60)).as("in the first hour").isLessThan(5);
            assertThat(megabytesADay(mesh, 120)).as("later").isLessThan(6);
        });
    }

    /** Returns what the average node sends and receives, and prints that for each kind of frame. */
    private static double megabytesADay(TappedMesh mesh, int minutes) {
        mesh.population.all().forEach(node -> node.traffic().clear());
        mesh.time.passMillis(minutes * MINUTE_MILLIS);
        Traffic all = new Traffic();
        mesh.population.all().forEach(node -> all.add(node.traffic()));
        Map<String, Double> byKind = new TreeMap<>();
        all.byKind()
                .forEach((kind, sent) -> byKind.put(
                        kind, 2.0 * (sent.bytes() + PACKET_BYTES * sent.frames()) / NODES * 1_440 / minutes / 1e6));
        byKind.forEach((kind, megabytes) -> System.out.printf(Locale.ROOT, "%-14s %6.2f MB a day%n", kind, megabytes));
        return byKind.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
