package org.nonos.mesh.gateway.radio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.air.AirBeacon;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.Fountain;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteWriter;

class ReceiverTest {

    private static final Realm REALM = new Realm("test");
    private static final long NOW = 1_800_000_000_000L;

    private final Random random = new Random(1);
    private final IdentityKey honest = key();
    private final Cargo cargo = cargo(5_000);
    private final List<RadioEffect> effects = new ArrayList<>();
    private Receiver receiver = new Receiver(REALM, key().nodeId());
    private long wallMillis = NOW;
    private long steadyMillis;

    private IdentityKey key() {
        byte[] seed = new byte[32];
        random.nextBytes(seed);
        return new IdentityKey(seed);
    }

    private Cargo cargo(int bytes) {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        return new Cargo.Capsule(new byte[1], List.of(), content);
    }

    private Carousel carousel(Cargo what) {
        return new Carousel(REALM, what, 254, random);
    }

    private void hear(AirFrame frame) {
        steadyMillis += 100;
        receiver.hear("lora0", frame.encode(), new Clocks(wallMillis, 1_000 * steadyMillis), effects::add);
    }

    private static AirBeacon beacon(IdentityKey station) {
        return new OwnBeacon(REALM, station, List.of(new Endpoint("192.0.2.1", 1)), 0).next(List.of(), 60_000, NOW);
    }

    private void send(Carousel carousel, IdentityKey station, int symbols) {
        IntStream.range(0, symbols).forEach(_ -> hear(carousel.next(station)));
    }

    private <T> List<T> all(Class<T> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private void assertReceivedOnce() {
        assertThat(all(RadioEffect.Whole.class))
                .extracting(it -> it.cargo().encode())
                .containsExactly(cargo.encode());
    }

    @Test
    void symbolsWaitForTheirStationsBeaconAndNothingIsKeptBefore() {
        send(carousel(cargo), honest, 40);
        assertThat(effects).isEmpty();
        hear(beacon(honest));
        assertReceivedOnce();
    }

    @Test
    void twoStationsThatWereJoinedLateAddUp() {
        for (IdentityKey station : List.of(honest, key())) {
            Carousel carousel = carousel(cargo);
            IntStream.range(0, 30).forEach(_ -> carousel.next(station));
            hear(beacon(station));
            send(carousel, station, 20);
        }
        assertReceivedOnce();
    }

    @Test
    void aStationWithFalseSymbolsDelaysTheObjectAndIsIgnoredAfterwards() {
        IdentityKey liar = key();
        Carousel carousel = carousel(cargo);
        hear(beacon(liar));
        hear(beacon(honest));
        Fountain falsehood =
                new Fountain(carousel.head(), new byte[carousel.head().length()]);
        IntStream.range(0, 5).forEach(number -> hear(AirSymbol.sign(falsehood, number, liar)));
        send(carousel, honest, 60);
        assertReceivedOnce();
        send(carousel(cargo(10)), liar, 1);
        assertThat(effects.getLast()).isEqualTo(new RadioEffect.Refused("false-symbols"));
    }

    @Test
    void forgedReplayedAndForeignFramesChangeNothing() {
        OwnBeacon own = new OwnBeacon(REALM, honest, List.of(), 0);
        AirBeacon old = own.next(List.of(), 1, NOW);
        hear(own.next(List.of(), 1, NOW));
        effects.clear();
        hear(old);
        hear(new OwnBeacon(new Realm("other"), key(), List.of(), 0).next(List.of(), 1, NOW));
        hear(new AirBeacon(old.realmStart(), beacon(key()).claim(), old.signature()));
        AirSymbol symbol = carousel(cargo).next(honest);
        hear(new AirSymbol(symbol.head(), 1, symbol.stationStart(), symbol.data(), symbol.signature()));
        send(carousel(new Cargo.Invite("x")), honest, 1);
        assertThat(effects)
                .extracting(it -> ((RadioEffect.Refused) it).reason())
                .containsExactly("replayed", "wrong-realm", "bad-signature", "bad-signature", "invitation");
        assertThat(receiver.open()).isEmpty();
    }

    @Test
    void aReceptionGoesOnFromAJournalWithATornEnd() {
        Carousel carousel = carousel(cargo);
        hear(beacon(honest));
        send(carousel, honest, 21);
        ByteWriter journal = new ByteWriter();
        all(RadioEffect.Keep.class).forEach(it -> journal.bytes(it.symbol().encode()));
        receiver = new Receiver(REALM, key().nodeId());
        receiver.restore(
                SignedSymbol.ofJournal(Arrays.copyOf(journal.toArray(), journal.size() - 9)),
                steadyMillis,
                effects::add);
        assertThat(receiver.open().getFirst().symbols()).isEqualTo(20);
        hear(beacon(honest));
        send(carousel, honest, 19);
        assertReceivedOnce();
    }

    @Test
    @Tag("slow")
    void aFloodOfBeginningsAndStationsStaysWithinBoundsAndEndsNoLongReception() {
        Carousel carousel = carousel(cargo);
        hear(beacon(honest));
        send(carousel, honest, 25);
        for (int i = 0; i < StationTable.MAX_PER_PORT + 20; i++) {
            IdentityKey flooder = key();
            hear(beacon(flooder));
            send(carousel(cargo(400)), flooder, 1);
        }
        assertThat(receiver.open()).hasSize(Receiver.MAX_OBJECTS);
        assertThat(receiver.stations().all()).hasSize(StationTable.MAX_PER_PORT);
        hear(beacon(honest));
        send(carousel, honest, 5);
        assertReceivedOnce();
        receiver.expire(steadyMillis + Receiver.KEEP_MILLIS + 1, effects::add);
        assertThat(receiver.open()).isEmpty();
    }

    @Test
    void aClockIn1970IsToldByThreeStationsAndKeepsNoCapsuleOut() {
        wallMillis = 0;
        hear(beacon(honest));
        hear(beacon(key()));
        assertThat(receiver.stations().clockAheadMillis(List.of("lora0"), steadyMillis))
                .isEmpty();
        hear(beacon(key()));
        assertThat(receiver.stations().clockAheadMillis(List.of("lora0"), steadyMillis))
                .hasValue(NOW);
        assertThat(all(RadioEffect.Dial.class)).isEmpty();
        send(carousel(cargo), honest, 30);
        assertReceivedOnce();
        wallMillis = NOW;
        hear(beacon(key()));
        assertThat(all(RadioEffect.Dial.class)).hasSize(1);
    }

    @Test
    void aClosedNodeHearsAStationOnlyWhileItIsAMember() {
        Set<NodeId> members = new HashSet<>();
        receiver = new Receiver(REALM, key().nodeId(), Optional.of(members::contains));
        hear(beacon(honest));
        send(carousel(cargo), honest, 40);
        assertThat(effects).containsOnly(new RadioEffect.Refused("no-member"));
        assertThat(receiver.stations().all()).isEmpty();

        members.add(honest.nodeId());
        hear(beacon(honest));
        send(carousel(cargo), honest, 40);
        members.clear();
        send(carousel(cargo(100)), honest, 40);
        assertReceivedOnce();
    }
}
