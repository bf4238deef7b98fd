package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.time.TimeOfDay;

class LegLoadTest {
    private static final int WINDOW = 16;

    @Test
    void aLegIsAskedAgainOnlyForAQuarterOfItsWindowOrMore() {
        assertThat(IntStream.of(0, 12, 13, 15, 16).map(LegLoadTest::askedOfALegThatOwes))
                .containsExactly(16, 4, 0, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"10, 0, 16", "50, 0, 8", "50, 6, 4", "50, 7, 0", "5000, 0, 4", "5000, 1, 0"})
    void aLegInASwarmIsAskedOnlyForWholeGenerations(long shardMillis, int owed, int asked) {
        Leg leg = newLeg();
        leg.askInBatches(4);
        IntStream.range(0, WINDOW).forEach(_ -> leg.brought());
        leg.pace().answered(shardMillis, shardMillis);
        assertThat(askedOf(leg, owed)).isEqualTo(asked);
    }

    private static int askedOfALegThatOwes(int owed) {
        return askedOf(newLeg(), owed);
    }

    @ParameterizedTest
    @CsvSource({"200, 10, 16", "200, 125, 8", "200, 5000, 2", "1000, 250, 12"})
    void aWindowHoldsWhatTheLegDeliversInASecondOrInThreeRoundTrips(long roundTripMillis, long gapMillis, int window) {
        Leg leg = newLeg();
        leg.pace().answered(roundTripMillis, roundTripMillis);
        for (int i = 1; i <= 8; i++) {
            leg.pace().answered(roundTripMillis + i * gapMillis, gapMillis);
        }

        assertThat(askedOf(leg, 0)).isEqualTo(window);
    }

    @ParameterizedTest
    @CsvSource({"100, 100, true", "4300, 2700, false", "9000, 100, false", "100, 4300, false"})
    void oneQuickAnswerAfterASlowOneDoesNotMakeALegFast(long firstMillis, long secondMillis, boolean fast) {
        Leg leg = newLeg();
        int first = leg.nextRequest();
        int second = leg.nextRequest();
        for (int request : List.of(first, second)) {
            leg.ask(new Want.Padding(), new StreamMessage.GetPadding(request, Bytes32.ZERO), 0, _ -> {});
        }

        leg.message(new StreamMessage.Padding(first, StreamCodec.MAX_BYTES), firstMillis, _ -> {});
        leg.message(new StreamMessage.Padding(second, StreamCodec.MAX_BYTES), firstMillis + secondMillis, _ -> {});

        assertThat(leg.isFast()).isEqualTo(fast);
    }

    private static Leg newLeg() {
        return new Leg(
                1, NodeId.of(new byte[32]), false, new Deaf(), new Sessions(), new TimeOfDay(new Clocks(0, 0)), 0);
    }

    private static int askedOf(Leg leg, int owed) {
        for (int i = 0; i < owed; i++) {
            ask(leg, new Want.Padding());
        }
        new LegLoad(WINDOW, new Random(1)).fill(List.of(leg), _ -> Optional.of(new Want.Padding()), LegLoadTest::ask);
        return leg.asked() - owed;
    }

    private static void ask(Leg leg, Want want) {
        leg.ask(want, new StreamMessage.GetPadding(leg.nextRequest(), Bytes32.ZERO), 0, _ -> {});
    }

    private static final class Deaf implements Leg.User {
        @Override
        public void legOpened(Leg leg, long nowMillis, Effects<StateEffect> out) {}

        @Override
        public void answered(Leg leg, Want want, StreamMessage answer, long nowMillis, Effects<StateEffect> out) {}

        @Override
        public void lied(Leg leg, String reason, long nowMillis, Effects<StateEffect> out) {}

        @Override
        public void lost(Leg leg, String reason, long nowMillis, Effects<StateEffect> out) {}
    }
}
