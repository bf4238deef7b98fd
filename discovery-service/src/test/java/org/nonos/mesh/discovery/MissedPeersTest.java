package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.discovery.SimulatedDomain.Node;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.LinkEnd;

class MissedPeersTest {
    private static final long HOUR = 3_600_000;
    private static final long ROUNDS_AN_HOUR = HOUR / MissedPeers.ROUND_MILLIS;
    private static final String NAME = "hub.example.org:40511";

    private final SimulatedDomain domain = new SimulatedDomain(7);

    MissedPeersTest() {
        domain.multicast = false;
    }

    private Node join(Node hub) {
        Node device = domain.add();
        device.behindNat = true;
        hub.other.clear();
        hub.step(new DiscoveryInput.Invite(_ -> true));
        domain.run(1_000);
        String uri = hub.others(DiscoveryEffect.Invited.class)
                .getFirst()
                .answer()
                .asOptional()
                .orElseThrow();
        device.step(new DiscoveryInput.AcceptInvitation(uri, _ -> true));
        domain.run(60_000);
        assertThat(device.links).contains(hub.id);
        return device;
    }

    private Node hub(String... endpoints) {
        return domain.add(
                new DiscoverySettingsBuilder()
                        .realm(new Realm("sim"))
                        .advertisedEndpoints(KnownNode.parse(List.of(endpoints)))
                        .build(),
                DiscoveryMemory.none(),
                SimulatedDomain.key(domain.random));
    }

    @Test
    void aDeviceFindsItsHubWithinARoundAfterDaysAndOnlyTheDeviceSeeks() {
        Node hub = hub("10.0.0.2:40511");
        Node device = join(hub);
        domain.move(device, 1);
        domain.run(72 * HOUR);
        device.dialled = 0;
        hub.dialled = 0;
        domain.run(HOUR);
        assertThat(device.dialled).isBetween(ROUNDS_AN_HOUR - 1, ROUNDS_AN_HOUR + 1);
        assertThat(hub.dialled).isLessThanOrEqualTo(2 * HOUR / DialHistory.LAST_BACKOFF_MILLIS);

        domain.move(device, 0);
        domain.run(MissedPeers.ROUND_MILLIS + 1_000);
        assertThat(device.links).contains(hub.id);
    }

    /** Restarts the node alone, fails each of its dials for an hour, and returns those dials. */
    private List<DiscoveryEffect.Dial> dialsAfterRestart(Node node, LinkEnd failure) {
        SignedCore core = new SignedCore(
                SimulatedDomain.settings("sim"), node.key, new Random(1), SimulatedDomain.memory(node.disk));
        List<DiscoveryEffect.Dial> dials = new ArrayList<>();
        List<DiscoveryInput> next = new ArrayList<>(List.of(new DiscoveryInput.Attached(node.id, List.of())));
        for (long millis = 0; millis < HOUR; millis += 1_000) {
            next.add(new DiscoveryInput.Tick(0));
            List<DiscoveryInput> inputs = List.copyOf(next);
            next.clear();
            for (DiscoveryInput input : inputs) {
                core.step(input, Clocks.at(domain.now() + millis), effect -> {
                    if (effect instanceof DiscoveryEffect.Dial dial) {
                        dials.add(dial);
                        next.add(new DiscoveryInput.DialFailed(dial.peer(), failure));
                    }
                });
            }
        }
        return dials;
    }

    @ParameterizedTest
    @CsvSource({"UNREACHABLE, 235, 250", "NO_USABLE_ENDPOINT, 235, 250", "REALM_KEYS_DIFFER, 8, 24"})
    void onlyASilentPeerIsSoughtBecauseARefusalCostsAHandshake(LinkEnd failure, int minDials, int maxDials) {
        assertThat(dialsAfterRestart(join(hub("10.0.0.2:40511")), failure)).hasSizeBetween(minDials, maxDials);
    }

    @Test
    void theHostNameOfAnInvitationIsStillLookedUpAfterARestart() {
        Node hub = hub(NAME, "10.0.0.2:40511");
        Node device = join(hub);
        domain.run(HOUR);

        assertThat(dialsAfterRestart(device, LinkEnd.UNREACHABLE))
                .filteredOn(dial -> dial.peer().equals(hub.id))
                .isNotEmpty()
                .allMatch(
                        dial -> dial.endpoints().contains(NAME) && dial.named().equals(List.of(NAME)));
    }

    @Test
    void aHostNameThatOnlyAPeerHasGivenIsNotLookedUp() {
        Node hub = hub("10.0.0.2:40511");
        Node named = hub(NAME, "10.0.0.3:40511");
        domain.link(named, hub);
        Node device = join(hub);
        assertThat(device.links).contains(named.id);

        assertThat(dialsAfterRestart(device, LinkEnd.UNREACHABLE))
                .anyMatch(dial -> dial.endpoints().contains(NAME))
                .allMatch(dial -> dial.named().isEmpty());
    }
}
