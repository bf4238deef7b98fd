package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.simulator.mesh.TappedMesh.Circuit;

/** A mirror that runs a relay too finds a guard when that relay is the second hop of a circuit to the mirror. */
@Tag("slow")
class ZoneGuardTest {
    private static final int ROUNDS = 16;

    @Test
    void onlyFourRelaysSeeTheGuardOfAnOwnerOrAFollower() {
        TappedMesh.run(30, 0, PlantedFault.NONE, mesh -> {
            SimulatedNode owner = mesh.population.join(Conduct.HONEST, false);
            SimulatedNode follower = mesh.population.join(Conduct.HONEST, false);
            SimulatedNode mirror = mesh.population.all().get(7);
            mesh.time.passMillis(600_000);
            OwnedZone zone = mesh.share(owner, mirror, 1_000);

            assertGuarded(
                    mesh,
                    owner,
                    mirror,
                    () -> mesh.call(owner, roles -> roles.owner().renew(zone, Optional.empty())));
            assertGuarded(mesh, follower, mirror, () -> mesh.read(follower, zone, LookupMode.FOLLOW));
        });
    }

    private static void assertGuarded(TappedMesh mesh, SimulatedNode user, SimulatedNode mirror, Runnable round) {
        mesh.usesVanguards = true;
        repeat(mesh, round);
        List<Circuit> guarded = mesh.takeCircuits(user);
        assertThat(guarded).allMatch(it -> it.hops().size() == 4);
        assertThat(TappedMesh.secondHops(guarded)).hasSize(4);

        mesh.usesVanguards = false;
        repeat(mesh, round);
        List<Circuit> bare = mesh.takeCircuits(user).stream()
                .filter(it -> it.hops().getLast().equals(mirror.id()))
                .toList();
        System.out.printf(
                "second hops: 4 in %d circuits; without vanguards %d in %d%n",
                guarded.size(), TappedMesh.secondHops(bare).size(), bare.size());
        assertThat(TappedMesh.secondHops(bare)).as("planted: no vanguards").hasSizeGreaterThan(8);
    }

    /** Each round begins when the circuits of the last have been given up. */
    private static void repeat(TappedMesh mesh, Runnable round) {
        for (int i = 0; i < ROUNDS; i++) {
            round.run();
            mesh.time.passMillis(45_000);
        }
    }
}
