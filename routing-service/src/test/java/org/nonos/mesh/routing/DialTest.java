package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.onion.handshake.OnionKeys;

/** What circuits can make a relay dial. Dials are effects here: no connection is opened. */
class DialTest {

    private final RollNode relay = new RollNode(40);

    /** The addresses that are dialled for it. */
    private List<String> want(int node) {
        relay.seen.clear();
        relay.tell(new RoutingInput.LinkWanted(id(node)));
        return relay.effects(RoutingEffect.Dial.class).stream()
                .flatMap(dial -> dial.endpoints().stream())
                .toList();
    }

    private void assertRefused(int node, String reason) {
        assertThat(want(node)).isEmpty();
        assertThat(relay.seen)
                .containsExactly(new RoutingEffect.RefuseLink(id(node)), new RoutingEffect.Refused(reason));
    }

    @Test
    void onlyAddressesOnTheRollAreDialledWhateverRecordsSay() {
        for (int node : List.of(15, 30)) {
            relay.tell(
                    new RoutingInput.RecordSeen(id(node), new byte[OnionKeys.PUBLIC_BYTES], List.of("203.0.113.9:80")));
        }
        assertThat(want(15)).containsExactly(RollNode.address(15));
        assertRefused(30, "dial-unlisted");
        assertRefused(99, "dial-unlisted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:80", "10.0.0.1:80", "0.0.0.1:80", "[::1]:80", "[::7f00:1]:80"})
    void aLineCannotLeadIntoTheRelaysOwnNetwork(String address) {
        relay.line(30, address);
        assertRefused(30, "dial-unlisted");
    }

    @Test
    void aNodeIsDialledOnceAtATimeAndLeftAloneLongerAfterEachFailure() {
        assertThat(want(15)).hasSize(1);
        assertThat(want(15)).isEmpty();
        relay.time.passMillis(RelayDialler.DIAL_MILLIS);
        assertThat(relay.seen).contains(new RoutingEffect.RefuseLink(id(15)));
        assertRefused(15, "dial-resting");

        relay.time.passMillis(RelayDialler.FIRST_REST_MILLIS);
        assertThat(want(15)).hasSize(1);
        relay.tell(new RoutingInput.DialFailed(id(15)));
        relay.time.passMillis(RelayDialler.FIRST_REST_MILLIS);
        assertRefused(15, "dial-resting");

        relay.tell(new RoutingInput.LinkUp(id(15), RollNode.address(15)));
        relay.tell(new RoutingInput.LinkDown(id(15)));
        assertThat(want(15)).hasSize(1);
    }

    @Test
    void onlySoManyAreDialledAtOnce() {
        for (int node = 21; node < 21 + RelayDialler.MOST_AT_ONCE; node++) {
            relay.line(node, RollNode.address(node));
            assertThat(want(node)).hasSize(1);
        }
        assertRefused(15, "dial-busy");
    }
}
