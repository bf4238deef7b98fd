package org.nonos.mesh.state.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.time.TimeOfDay;

class PeerOffersTest {

    private final IdentityKey peer = new IdentityKey(id(1).toArray());
    private final IdentityKey other = new IdentityKey(id(2).toArray());
    private final TimeOfDay time = new TimeOfDay(Clocks.at(0));
    private final PeerOffers offers = new PeerOffers(time, new Random(1));
    private final List<StateEffect> effects = new ArrayList<>();

    @Test
    void anOfferCountsOnlyForItsCapsuleAndWhileItIsFresh() {
        send(peer, offer(peer, 0));
        send(other, SwarmOffer.sign(id(0), 1, other).encode());

        time.turnTo(Clocks.at(PeerOffers.FRESH_MILLIS - 1));
        assertThat(offers.shuffled(id(0))).extracting(SwarmOffer::member).containsExactly(peer.nodeId());
        assertThat(offers.shuffled(id(1))).isEmpty();
        time.turnTo(Clocks.at(PeerOffers.FRESH_MILLIS));
        assertThat(offers.shuffled(id(0))).isEmpty();
        assertThat(effects).isEmpty();
    }

    @Test
    void onlyThePeersOwnSignedOfferIsTaken() {

        byte[] forged = offer(peer, 0);
        forged[SwarmOffer.BYTES - 9] ^= 1;

        List.of(forged, offer(other, 0), new byte[0]).forEach(bytes -> send(peer, bytes));

        assertThat(offers.shuffled(id(0))).isEmpty();
        assertThat(effects).filteredOn(StateEffect.Penalise.class::isInstance).hasSize(3);
    }

    @Test
    void aFloodIsLimitedAndEvictsOnlyItsSendersOffers() {
        int extra = PeerOffers.MAX_OFFERS_PER_PEER;
        send(other, offer(other, 0));

        IntStream.rangeClosed(0, extra).forEach(capsule -> send(peer, offer(peer, capsule)));
        assertThat(effects).containsExactly(new StateEffect.Refused("swarm-offers-too-often"));
        assertThat(offers.shuffled(id(extra))).isEmpty();

        time.turnTo(Clocks.at(1_000));
        send(peer, offer(peer, extra));
        assertThat(offers.shuffled(id(extra))).hasSize(1);
        assertThat(offers.shuffled(id(0))).extracting(SwarmOffer::member).containsExactly(other.nodeId());
    }

    private void send(IdentityKey from, byte[] payload) {
        offers.frame(from.nodeId(), payload, effects::add);
    }

    private static byte[] offer(IdentityKey member, int capsule) {
        return SwarmOffer.sign(id(capsule), SwarmOffer.LIFETIME_MILLIS, member).encode();
    }

    private static Bytes32 id(int number) {
        return Hashes.sha256(new byte[] {(byte) number});
    }
}
