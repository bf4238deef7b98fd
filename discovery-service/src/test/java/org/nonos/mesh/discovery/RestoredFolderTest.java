package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.simulation.SimulatedDisk;

/** An older copy of the data folder comes back, it is lost, or the clock was wrong: the node is believed soon. */
class RestoredFolderTest {

    private static final long DAY = 86_400_000;
    private static final long MINUTE = 60_000;

    private final long seed = System.nanoTime();
    private final Random random = new Random(seed);
    private final SimulatedDomain domain = new SimulatedDomain(seed);
    private final IdentityKey key = SimulatedDomain.key(random);
    private final SimulatedDisk disk = new SimulatedDisk(0);

    RestoredFolderTest() {
        System.out.println("RestoredFolderTest seed " + seed);
        domain.addMany(4);
    }

    @Test
    void aNodeThatForgotHowFarItHadCountedIsBelievedWithinAMinute() {
        // Each start takes a block of numbers, so many of them lead the counter far ahead of the clock.
        for (int start = 0; start < 40; start++) {
            stop(start(SimulatedDomain.memory(disk), 10, 0));
        }
        DiscoveryMemory copy = SimulatedDomain.memory(disk);
        for (int start = 0; start < 40; start++) {
            stop(start(SimulatedDomain.memory(disk), 10, 0));
        }
        stop(start(SimulatedDomain.memory(disk), 11, 0));
        SimulatedDomain.Node restored = start(copy, 12, 0);
        isKnownWithStorage(12);
        assertThat(status(restored).hasForgotten()).as("seed %d", seed).isTrue();
        assertThat(status(restored).identityElsewhere()).as("seed %d", seed).isFalse();
        stop(restored);

        start(DiscoveryMemory.none(), 13, 0);
        isKnownWithStorage(13);
    }

    @Test
    void aClockThatWasADayAheadAtTheLastRunHoldsNothingBack() {
        SimulatedDomain.Node ahead = start(DiscoveryMemory.none(), 10, DAY);
        domain.run(MINUTE);
        stop(ahead);

        SimulatedDomain.Node right = start(SimulatedDomain.memory(disk), 11, 0);
        isKnownWithStorage(11);
        assertThat(status(right).clockSuspect()).as("seed %d", seed).isFalse();
    }

    @Test
    void aClockThatIsADayOffIsNamedAndOnceSetTheNodeIsBelievedWithinAMinute() {
        for (long off : new long[] {-DAY, DAY}) {
            stop(start(SimulatedDomain.memory(disk), 10, 0));
            SimulatedDomain.Node wrong = start(SimulatedDomain.memory(disk), 11, off);
            domain.run(MINUTE);
            assertThat(status(wrong).clockSuspect())
                    .as("seed %d, off by %d", seed, off)
                    .isTrue();
            assertThat(status(wrong).clockAheadMillis()).isBetween(off - 10 * MINUTE, off + 70 * MINUTE);
            assertThat(domain.nodes.values())
                    .filteredOn(node -> node != wrong)
                    .as("seed %d: the others do not doubt their own clocks", seed)
                    .noneMatch(node -> status(node).clockSuspect());

            wrong.machine.moveClock(-off);
            isKnownWithStorage(11);
            domain.run(MINUTE);
            assertThat(status(wrong).clockSuspect()).as("seed %d", seed).isFalse();
            stop(wrong);
        }
    }

    @Test
    void peersThatRefuseEachOthersCertificatesForTheirTimeAreASignToo() {
        SimulatedDomain.Node node = new SimulatedDomain(seed).add();
        IntStream.range(0, 3)
                .forEach(i -> node.step(new DiscoveryInput.DialFailed(
                        SimulatedDomain.key(random).nodeId(), LinkEnd.CERTIFICATE_EXPIRED)));
        assertThat(status(node).clockSuspect()).isTrue();
        assertThat(status(node).clockAheadMillis())
                .as("by how much, they do not say")
                .isZero();
    }

    private SimulatedDomain.Node start(DiscoveryMemory memory, int storageClass, long clockAheadMillis) {
        DiscoverySettings plain = SimulatedDomain.settings("sim");
        DiscoverySettings settings = new DiscoverySettingsBuilder()
                .realm(plain.realm())
                .capabilities(plain.capabilities())
                .storageClass(storageClass)
                .bandwidthClass(plain.bandwidthClass())
                .targetLinks(plain.targetLinks())
                .timing(plain.timing())
                .limits(plain.limits())
                .build();
        SimulatedDomain.Node node = domain.add(settings, memory, key, clockAheadMillis);
        domain.run(5_000);
        return node;
    }

    private void stop(SimulatedDomain.Node node) {
        disk.write(node.disk.rows());
        domain.kill(node);
        domain.run(100);
    }

    private void isKnownWithStorage(int storageClass) {
        domain.run(MINUTE - 5_000);
        assertThat(domain.nodes.values())
                .filteredOn(node -> !node.id.equals(key.nodeId()))
                .allSatisfy(node -> assertThat(Objects.requireNonNull(node.known.get(key.nodeId()), "not known")
                                .facts()
                                .storageClass())
                        .as("seed %d", seed)
                        .isEqualTo(storageClass));
    }

    private static DiscoveryStatus status(SimulatedDomain.Node node) {
        return node.core.status(node.machine.clocks());
    }
}
