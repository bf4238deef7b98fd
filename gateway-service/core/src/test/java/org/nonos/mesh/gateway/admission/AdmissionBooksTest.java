package org.nonos.mesh.gateway.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.GatewayLimitsBuilder;
import org.nonos.mesh.gateway.link.LinkClaim;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;

class AdmissionBooksTest {

    private static NodeId node(int number) {
        byte[] seed = new byte[32];
        seed[0] = (byte) number;
        seed[1] = (byte) (number >> 8);
        return new IdentityKey(seed).nodeId();
    }

    @Test
    void penaltiesFadeAndBansEnd() {
        PenaltyTable book = new PenaltyTable(100, 60_000, 8);
        NodeId peer = node(1);
        assertThat(book.penalise(peer, 80, 0)).isFalse();
        assertThat(book.weight(peer, PenaltyTable.HALF_LIFE_MILLIS)).isEqualTo(40);
        assertThat(book.penalise(peer, 59, PenaltyTable.HALF_LIFE_MILLIS)).isFalse();
        assertThat(book.penalise(peer, 1, PenaltyTable.HALF_LIFE_MILLIS)).isTrue();
        assertThat(book.isBanned(peer, PenaltyTable.HALF_LIFE_MILLIS + 59_999)).isTrue();
        assertThat(book.isBanned(peer, PenaltyTable.HALF_LIFE_MILLIS + 60_000)).isFalse();
    }

    @Test
    void eightPublicNetworksCannotFillTheLinks() {
        ConnectionTable table = new ConnectionTable(GatewayLimits.defaults(), 0);
        for (int i = 0; i < 8 * 256; i++) {
            table.admitInbound(new byte[] {11, (byte) (i / 256), (byte) i, 1}, 1_000L * i);
        }
        assertThat(table.total()).isEqualTo(128 + 7 * 8);
        assertThat(table.admitInbound(new byte[] {12, 0, 0, 1}, 3_000_000)).isEmpty();
        for (int i = 0; i < 20; i++) {
            assertThat(table.admitInbound(new byte[] {10, 0, 0, (byte) i}, 3_000_000 + 1_000L * i))
                    .isEmpty();
        }
    }

    @Test
    void theBooksForgetTheOldestBeyondTheirBound() {
        PenaltyTable book = new PenaltyTable(100, 60_000, 3);
        for (int i = 0; i < 10; i++) {
            book.penalise(node(i), 1, i);
            assertThat(book.size()).isEqualTo(Math.min(i + 1, 3));
        }
        assertThat(book.weight(node(6), 10)).isZero();
        assertThat(book.weight(node(7), 10)).isEqualTo(1);
    }

    @Test
    void connectionsAreBoundedInAllByAddressAndBySubnet() {
        GatewayLimits limits = new GatewayLimitsBuilder()
                .maxLinks(4)
                .maxLinksPerAddress(2)
                .maxLinksPerSubnet(3)
                .handshakesPerSecond(100)
                .build();
        ConnectionTable book = new ConnectionTable(limits, 0);
        byte[] a = {10, 0, 0, 1};
        byte[] b = {10, 0, 0, 2};
        assertThat(book.admitInbound(a, 0)).isEmpty();
        assertThat(book.admitInbound(a, 0)).isEmpty();
        assertThat(book.admitInbound(a, 0)).isEqualTo("too-many-links-from-address");
        assertThat(book.admitInbound(b, 0)).isEmpty();
        assertThat(book.admitInbound(b, 0)).isEqualTo("too-many-links-from-subnet");
        assertThat(book.admitInbound(new byte[] {10, 0, 1, 1}, 0)).isEmpty();
        assertThat(book.admitInbound(new byte[] {10, 0, 2, 1}, 0)).isEqualTo("too-many-links");
        book.release(a);
        assertThat(book.admitOutbound(a)).isEmpty();
        assertThat(book.total()).isEqualTo(4);
    }

    @Test
    void bothEndsOfTwoLinksKeepTheSameOne() {
        LinkClaim byLower = new LinkClaim(true, 7, 10);
        LinkClaim byHigher = new LinkClaim(false, 7, 99);
        assertThat(byLower.replaces(byHigher)).isTrue();
        assertThat(byHigher.replaces(byLower)).isFalse();
        assertThat(new LinkClaim(true, 7, 11).replaces(byLower)).isTrue();
        assertThat(new LinkClaim(true, 7, 9).replaces(byLower)).isFalse();
        assertThat(byLower.replaces(byLower)).isFalse();
        // A restarted peer's new link takes the place of whatever stood.
        assertThat(new LinkClaim(false, 8, 0).replaces(byLower)).isTrue();
    }

    @Test
    void peersThatDialInLeaveAnEighthOfThePlaces() {
        ConnectionTable table = new ConnectionTable(GatewayLimits.defaults(), 0);
        IntStream.range(0, 256).forEach(net -> table.admitInbound(new byte[] {10, 0, (byte) net, 1}, 1_000L * net));

        assertThat(table.total()).isEqualTo(224);
        assertThat(table.admitOutbound(new byte[] {10, 1, 0, 1})).isEmpty();
    }

    @Test
    void referralsAreLimitedInAllAndForEachSubnet() {
        ReferralBudget budget = new ReferralBudget(GatewayLimits.defaults());
        assertThat(IntStream.range(0, 9).filter(i -> budget.admit(new byte[] {11, 0, 0, (byte) i}, 0)))
                .hasSize(2);
        assertThat(IntStream.range(0, 99).filter(i -> budget.admit(new byte[] {12, 0, (byte) i, 1}, 0)))
                .hasSize(14);
        budget.release();
        assertThat(budget.admit(new byte[] {11, 0, 0, 1}, 61_000)).isTrue();
    }
}
