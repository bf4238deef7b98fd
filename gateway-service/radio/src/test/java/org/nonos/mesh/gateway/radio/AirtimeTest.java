package org.nonos.mesh.gateway.radio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;

class AirtimeTest {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final Realm REALM = new Realm("test");

    private final Random random = new Random(1);

    /** LoRaWAN's well-known figures for its 13 bytes of head with none and with 51 of payload. */
    @Test
    void loraFramesTakeThePublishedTime() {
        assertThat(AirTime.loraMicros(13, 7, 125_000, 8)).isEqualTo(46_336);
        assertThat(AirTime.loraMicros(64, 9, 125_000, 8)).isEqualTo(390_144);
        assertThat(AirTime.loraMicros(64, 12, 125_000, 8)).isEqualTo(2_793_472);
    }

    private Transmitter transmitter(RNode modem, Region region, byte[] saved, long nowMillis) {
        OwnBeacon own = new OwnBeacon(REALM, new IdentityKey(new byte[32]), List.of(), 0);
        Transmitter transmitter = new Transmitter(modem, region, own, saved, random, nowMillis);
        transmitter.broadcast(new Transmitter.Broadcast(
                "x", new Carousel(REALM, new Cargo.Records(List.of(new byte[999])), 254, random), Long.MAX_VALUE));
        return transmitter;
    }

    /** A node that starts again and again never rests between two frames, so only the saved budget holds it back. */
    @ParameterizedTest
    @CsvSource({"EU868, 9, 0", "EU868, 9, 3000", "EU865, 12, 0", "EU865, 12, 20000"})
    @Tag("slow")
    void noHourExceedsTheLawOverRestartsAndJumpsOfTheClock(Region region, int spreadingFactor, long restartMillis) {
        RNode modem = new RNode(region, spreadingFactor, 14);
        Transmitter transmitter = transmitter(modem, region, new byte[0], 0);
        TreeMap<Long, Long> sent = new TreeMap<>();
        long steadyOffset = 0;
        for (long millis = 0; millis < 4 * HOUR_MILLIS; millis += 500) {
            if (restartMillis > 0 && millis % restartMillis == 0 && millis < 2 * HOUR_MILLIS) {
                steadyOffset = random.nextInt();
                transmitter = transmitter(modem, region, transmitter.savedAirtime(), millis + steadyOffset);
            }
            long at = millis;
            transmitter
                    .next(List.of(), new Clocks(random.nextLong(1L << 41), 1_000 * (millis + steadyOffset)))
                    .ifPresent(frame -> sent.put(at, modem.airMicros(frame.length)));
        }
        long most = sent.keySet().stream()
                .mapToLong(at -> sent.subMap(at, true, at + HOUR_MILLIS, true).values().stream()
                        .mapToLong(it -> it)
                        .sum())
                .max()
                .orElseThrow();
        long lawMicros = HOUR_MILLIS * region.airtimePermille;
        assertThat(most).isBetween(lawMicros * 7 / 10, lawMicros * 9 / 10);
    }

    @Test
    void aDamagedAccountCountsAsAFullHourAndSaysWhenThereIsRoom() {
        AirtimeBudget budget = new AirtimeBudget(Region.EU868, new byte[3], 0);
        assertThat(budget.take(1_000, 0)).isFalse();
        long waitMillis = budget.waitMillis(1_000, 0);
        assertThat(budget.take(1_000, waitMillis - 1)).isFalse();
        assertThat(budget.take(1_000, waitMillis)).isTrue();
    }

    @Test
    void nothingIsSentWithoutARegionWhoseRulesAreKnown() {
        List<PortAddress> kiss =
                List.of(PortAddress.parse("KISS://localhost:8001").asOptional().orElseThrow());
        Map.of(
                        Optional.<Region>empty(),
                        "needs the region",
                        Optional.of(Region.AS923),
                        "it can only listen",
                        Optional.of(Region.AMATEUR),
                        "call-sign is needed")
                .forEach((region, words) -> {
                    assertThatThrownBy(() -> new RadioSettings(kiss, region, true, "", 9, 14, 1_200, List.of()))
                            .hasMessageContaining(words);
                    assertThat(new RadioSettings(kiss, region, false, "", 9, 14, 1_200, List.of()).ports())
                            .isEqualTo(kiss);
                });
    }
}
