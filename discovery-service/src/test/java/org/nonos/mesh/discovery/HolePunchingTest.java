package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** What a mediator can make a node dial. Dials are effects here: no connection is opened. */
class HolePunchingTest {

    private static final String VICTIM = "203.0.113.9:80";

    private final IdentityKey key = SimulatedDomain.key(new Random(1));
    private final SignedCore core =
            new SignedCore(SimulatedDomain.settings("test"), key, new Random(2), DiscoveryMemory.none());
    private final List<DiscoveryEffect> effects = new ArrayList<>();
    private long nowMillis = SimulatedDomain.START_MILLIS;

    HolePunchingTest() {
        tell(new DiscoveryInput.Attached(key.nodeId(), List.of("192.168.1.5:40511")));
        for (int peer = 1; peer <= 7; peer++) {
            tell(new DiscoveryInput.LinkUp(id(peer), "198.51.100." + peer + ":40511", false, List.of()));
        }
        effects.clear();
    }

    private static NodeId id(int number) {
        return NodeId.of(ByteBuffer.allocate(32).putInt(number).array());
    }

    private void tell(DiscoveryInput input) {
        core.step(input, Clocks.at(nowMillis), effects::add);
    }

    private void says(int peer, PunchMessage message) {
        tell(new DiscoveryInput.FrameIn(id(peer), message.number(), message.encode()));
    }

    private void mediates(int peer, int other, String endpoint) {
        says(peer, new PunchMessage.Step(PunchMessage.ASK, nowMillis, id(other)));
        says(peer, new PunchMessage.Go(nowMillis, id(other), 0, endpoint));
    }

    private long count(Class<? extends DiscoveryEffect> type) {
        return effects.stream().filter(type::isInstance).count();
    }

    @ParameterizedTest
    @CsvSource({"1, 100000, 10", "7, 100000, 60", "7, 1, 3"})
    void liarsGetOnlySoManyDialsInTenMinutes(int liars, int inventedNodes, int dials) {
        for (int second = 0; second < 600; second++, nowMillis += 1_000) {
            for (int liar = 1; liar <= liars; liar++) {
                mediates(liar, 100 + (second * liars + liar) % inventedNodes, VICTIM);
            }
        }

        assertThat(count(DiscoveryEffect.Punch.class)).isEqualTo(dials);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:80",
                "192.168.1.1:80",
                "169.254.0.1:80",
                "224.0.0.1:80",
                "[::1]:80",
                "example.org:80",
                ":80"
            })
    void aLocalAddressOrANameOrAnOrderUnaskedIsPenalisedAndNotDialled(String endpoint) {
        mediates(1, 100, endpoint);
        says(2, new PunchMessage.Go(5, id(100), 0, VICTIM));

        assertThat(count(DiscoveryEffect.Punch.class)).isZero();
        assertThat(count(DiscoveryEffect.Penalise.class)).isEqualTo(2);
    }

    @Test
    void aMediatorTellsAddressesOnlyWhenBothWantItAndLetsTheNearerWait() {
        tell(new DiscoveryInput.LinkRtt(id(1), 20_000));
        tell(new DiscoveryInput.LinkRtt(id(2), 100_000));
        says(1, new PunchMessage.Step(PunchMessage.REQUEST, 5, id(2)));
        says(3, new PunchMessage.Step(PunchMessage.CONSENT, 5, id(1)));
        says(2, new PunchMessage.Step(PunchMessage.CONSENT, 5, id(1)));

        assertThat(effects)
                .filteredOn(DiscoveryEffect.SendFrame.class::isInstance)
                .containsExactly(
                        new DiscoveryEffect.SendFrame(
                                List.of(id(2)), new PunchMessage.Step(PunchMessage.ASK, 5, id(1))),
                        new DiscoveryEffect.SendFrame(
                                List.of(id(2)), new PunchMessage.Go(5, id(1), 0, "198.51.100.1:40511")),
                        new DiscoveryEffect.SendFrame(
                                List.of(id(1)), new PunchMessage.Go(5, id(2), 40, "198.51.100.2:40511")));
    }

    @Test
    void portsVaryUntilTwoPeersSeeTheSame() {
        says(1, new PunchMessage.SeenPort(1_001));
        says(2, new PunchMessage.SeenPort(1_002));
        assertThat(core.status(nowMillis).portsVary()).isTrue();

        says(3, new PunchMessage.SeenPort(1_002));
        assertThat(core.status(nowMillis).portsVary()).isFalse();
    }

    private void overCircuit(long conversation, int other, String endpoint) {
        tell(new DiscoveryInput.CircuitFrameIn(
                conversation, PunchMessage.GO, new PunchMessage.Go(0, id(other), 0, endpoint).encode()));
    }

    @ParameterizedTest
    @CsvSource({"-1, 203.0.113.9:80, 10", "-1, 192.168.1.1:80, 0", "1, 203.0.113.9:80, 0"})
    void allCircuitsTogetherGetOneDialAMinuteAfterHalfTheRoundTrip(int begunBy, String endpoint, int dials) {
        says(1, new PunchMessage.SeenPort(1_001));
        tell(new DiscoveryInput.FrameIn(
                id(1), ExchangeMessage.OBSERVED, new ExchangeMessage.Observed("203.0.113.1").encode()));
        for (int second = 1; second <= 600; second++, nowMillis += 700) {
            overCircuit((long) begunBy * second, 100 + second, endpoint);
            nowMillis += 300;
            overCircuit((long) begunBy * second, 100 + second, endpoint);
        }
        assertThat(effects)
                .filteredOn(DiscoveryEffect.Punch.class::isInstance)
                .hasSize(dials)
                .allMatch(it -> ((DiscoveryEffect.Punch) it).waitMillis() == 150);
    }

    @Test
    void aNodeThatMovesDuringAConversationIsDialledAtItsNewAddress() {
        says(1, new PunchMessage.SeenPort(1_001));
        tell(new DiscoveryInput.FrameIn(
                id(1), ExchangeMessage.OBSERVED, new ExchangeMessage.Observed("203.0.113.1").encode()));

        overCircuit(-1, 100, "203.0.113.8:40511");
        overCircuit(-1, 100, "203.0.113.9:40511");

        assertThat(effects)
                .filteredOn(DiscoveryEffect.Punch.class::isInstance)
                .map(it -> ((DiscoveryEffect.Punch) it).endpoint())
                .containsExactly("203.0.113.9:40511");
    }

    @Test
    void theThirdTryWaitsUntilTheRoutersHaveForgottenTheSecond() {
        mediates(1, 100, VICTIM);
        nowMillis += 10_000;
        mediates(2, 100, VICTIM);
        nowMillis += 120_000;
        mediates(3, 100, VICTIM);
        assertThat(count(DiscoveryEffect.Punch.class)).isEqualTo(2);

        nowMillis += 10_000;
        mediates(3, 100, VICTIM);
        assertThat(count(DiscoveryEffect.Punch.class)).isEqualTo(3);
    }

    @Test
    void attemptsThatFailedDuringAnOutageDoNotCountAfterIt() {
        for (int peer = 1; peer <= 3; peer++, nowMillis += 140_000) {
            mediates(peer, 100, VICTIM);
        }
        mediates(4, 100, VICTIM);
        assertThat(count(DiscoveryEffect.Punch.class)).isEqualTo(3);

        tell(new DiscoveryInput.LinkDown(id(4), LinkEnd.IDLE_TIMEOUT));
        tell(new DiscoveryInput.LinkUp(id(4), "198.51.100.4:40511", false, List.of()));
        mediates(4, 100, VICTIM);
        assertThat(count(DiscoveryEffect.Punch.class)).isEqualTo(4);
    }

    @Test
    void aPunchLeavesFromTheLinkOfThePeerWhoseWordTheOtherHas() {
        for (int peer = 1; peer <= 3; peer++) {
            says(peer, new PunchMessage.SeenPort(peer == 1 ? 33_000 : 40_511));
            tell(new DiscoveryInput.FrameIn(
                    id(peer), ExchangeMessage.OBSERVED, new ExchangeMessage.Observed("203.0.113.1").encode()));
        }

        mediates(1, 100, VICTIM);
        overCircuit(-1, 101, VICTIM);
        overCircuit(-1, 101, VICTIM);

        assertThat(effects)
                .filteredOn(DiscoveryEffect.Punch.class::isInstance)
                .map(it -> ((DiscoveryEffect.Punch) it).seenBy())
                .containsExactly(id(1), id(2));
    }

    @Test
    void whoAsksAndCanBeDialledIsDialledBackAndOnlyThenPunched() {
        IdentityKey asker = SimulatedDomain.key(new Random(9));
        SignedCore other =
                new SignedCore(SimulatedDomain.settings("test"), asker, new Random(3), DiscoveryMemory.none());
        other.step(new DiscoveryInput.Attached(asker.nodeId(), List.of(VICTIM)), Clocks.at(nowMillis), effect -> {
            if (effect instanceof DiscoveryEffect.OwnRecord own) {
                tell(new DiscoveryInput.FrameIn(
                        id(1),
                        ExchangeMessage.RECORDS,
                        new ExchangeMessage.Records(List.of(
                                        new ExchangeMessage.Item(own.record().encode(), List.of())))
                                .encode()));
            }
        });
        DiscoveryEffect consent = new DiscoveryEffect.SendFrame(
                List.of(id(1)), new PunchMessage.Step(PunchMessage.CONSENT, 5, asker.nodeId()));
        nowMillis += 100;
        says(1, new PunchMessage.Step(PunchMessage.ASK, 5, asker.nodeId()));
        assertThat(effects)
                .contains(new DiscoveryEffect.Dial(asker.nodeId(), List.of(VICTIM), List.of()))
                .doesNotContain(consent);
        tell(new DiscoveryInput.DialFailed(asker.nodeId(), LinkEnd.UNREACHABLE));
        says(1, new PunchMessage.Step(PunchMessage.ASK, 5, asker.nodeId()));
        assertThat(effects).contains(consent);
    }
}
