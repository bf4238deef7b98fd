package org.nonos.mesh.gateway.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Frame;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Kind;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.rendezvous.SealedRecords;
import org.nonos.mesh.simulation.VirtualTime;

/** Both ends in virtual time, over a path with a rate and an unlimited queue. */
class MultiplexerTest {

    private static final long ROUND_TRIP_MILLIS = 420;
    private static final int ECHO_PORT = 7;
    private static final int ENDLESS_PORT = 19;

    private final VirtualTime time = new VirtualTime();
    private final End client = new End(true);
    private final End service = new End(false);
    private long bytesPerSecond = 1L << 40;
    private long downloadedBytes;

    private final class End implements Multiplexer.Listener {
        final Multiplexer multiplexer;
        final List<MultiplexChannel> accepted = new ArrayList<>();
        int sentAway;
        private long busyUntilMicros;

        End(boolean isClient) {
            multiplexer = new Multiplexer(isClient, this);
        }

        @Override
        public void sentAway() {
            sentAway++;
        }

        @Override
        public void opened(MultiplexChannel channel) {
            accepted.add(channel);
            channel.accept();
            changed(channel);
        }

        @Override
        public void changed(MultiplexChannel channel) {
            if (!accepted.contains(channel)) {
                downloadedBytes += channel.port() == ENDLESS_PORT ? channel.read().length : 0;
            } else if (channel.hasRoom()) {
                channel.write(channel.port() == ECHO_PORT ? channel.read() : new byte[32_000]);
            }
        }

        void sendTo(End other) {
            while (multiplexer.hasRecord()) {
                byte[] text = multiplexer.nextRecord(time.nowMicros());
                assertThat(text.length).isLessThanOrEqualTo(SealedRecords.MAX_TEXT_BYTES);
                busyUntilMicros =
                        Math.max(busyUntilMicros, time.nowMicros()) + 1_000_000L * Cell.CELL_BYTES / bytesPerSecond;
                time.after(busyUntilMicros - time.nowMicros() + 500 * ROUND_TRIP_MILLIS, () -> {
                    assertThat(other.multiplexer.receive(text, time.nowMicros()))
                            .isTrue();
                    other.sendTo(this);
                });
            }
        }
    }

    private MultiplexChannel open(int port) {
        return client.multiplexer.open(port).orElseThrow();
    }

    private double roundTripsUntil(BooleanSupplier done) {
        client.sendTo(service);
        service.sendTo(client);
        int millis = 0;
        for (; !done.getAsBoolean(); millis++) {
            assertThat(millis).isLessThan(60_000);
            time.passMillis(1);
        }
        return (double) millis / ROUND_TRIP_MILLIS;
    }

    private double echo(MultiplexChannel channel) {
        channel.write(new byte[] {42});
        double trips = roundTripsUntil(channel::isReadable);
        assertThat(channel.read()).containsExactly(42);
        return trips;
    }

    @Test
    void aClientThatIsSentAwayKeepsItsChannels() {
        MultiplexChannel channel = open(ECHO_PORT);
        roundTripsUntil(channel::isAnswered);
        service.multiplexer.sendAway();

        assertThat(echo(channel)).isOne();
        assertThat(client.sentAway).isOne();
    }

    @Test
    void aFurtherConnectionIsAnsweredAfterTwoRoundTrips() {
        MultiplexChannel channel = open(ECHO_PORT);

        assertThat(roundTripsUntil(channel::isAnswered) + echo(channel)).isEqualTo(2);
    }

    @Test
    void dataThatFollowsOpenAtOnceIsAnsweredAfterOneRoundTrip() {
        assertThat(echo(open(ECHO_PORT))).isEqualTo(1);
    }

    @Test
    void onlyAResetInPlaceOfAcceptDeclinesAChannel() {
        List<MultiplexChannel> three =
                Stream.generate(() -> open(ECHO_PORT)).limit(3).toList();
        byte[] none = {};
        takes(
                client,
                0,
                new Frame(Kind.RESET, 2, none),
                new Frame(Kind.ACCEPT, 3, none),
                new Frame(Kind.RESET, 3, none));
        client.multiplexer.breakOff();

        assertThat(three).extracting(MultiplexChannel::isDeclined).containsExactly(true, false, false);
    }

    @ParameterizedTest
    @ValueSource(longs = {500_000, 2_000_000, 8_000_000})
    void aDownloadFillsThePathAndLeavesRoomForKeystrokes(long rate) {
        bytesPerSecond = rate;
        MultiplexChannel typing = open(ECHO_PORT);
        double alone = echo(typing);
        roundTripsUntil(open(ENDLESS_PORT)::isAnswered);
        time.passMillis(8_000);
        downloadedBytes = 0;
        time.passMillis(5_000);

        assertThat(downloadedBytes / 5.0 / rate).isGreaterThan(0.95);
        assertThat(DoubleStream.generate(() -> echo(typing)).limit(10).sum() / 10 / alone)
                .isLessThan(1.5);
    }

    @Test
    void keystrokesHaveRoomWhileADownloadStarts() {
        bytesPerSecond = 2_000_000;
        MultiplexChannel typing = open(ECHO_PORT);
        double alone = echo(typing);
        roundTripsUntil(open(ENDLESS_PORT)::isAnswered);

        assertThat(DoubleStream.generate(() -> echo(typing)).limit(8).sum() / 8 / alone)
                .isLessThan(1.5);
    }

    @Test
    void channelsAreLimitedAndEachWayOfEndingFreesOne() {
        List<MultiplexChannel> all = Stream.generate(() -> open(ECHO_PORT))
                .limit(Multiplexer.MAX_CHANNELS - 1)
                .toList();
        assertThat(client.multiplexer.open(ECHO_PORT)).isEmpty();
        all.get(0).reset();
        roundTripsUntil(all.getLast()::isAnswered);
        service.accepted.get(1).reset();
        service.accepted.get(2).finish();
        all.get(2).finish();
        roundTripsUntil(all.get(2)::isOver);

        assertThat(all.subList(0, 3)).extracting(MultiplexChannel::isBroken).containsExactly(true, true, false);
        Stream.generate(() -> open(ECHO_PORT)).limit(3).forEach(this::echo);
        assertThat(client.multiplexer.open(ECHO_PORT)).isEmpty();
        assertThat(takes(service, 0, new Frame(Kind.OPEN, Multiplexer.MAX_CHANNELS + 4, new byte[2])))
                .isFalse();
    }

    @Test
    void whatNoHonestEndSendsIsRefused() {
        assertThat(takes(client, 0, new Frame(Kind.OPEN, 2, new byte[2]))).isFalse();
        assertThat(takes(service, 0, new Frame(Kind.OPEN, 1, new byte[2]))).isFalse();
        assertThat(takes(service, 0, new Frame(Kind.DATA, 2, new byte[1]))).isFalse();
        assertThat(takes(service, 0, new Frame(Kind.DATA, 1, new byte[0]))).isFalse();
        assertThat(takes(service, 1)).isFalse();
        assertThat(takes(service, 0, new Frame(Kind.OPEN, 2, new byte[2]))).isTrue();
    }

    private static boolean takes(End end, int acknowledged, Frame... frames) {
        return end.multiplexer.receive(new MultiplexRecord(acknowledged, List.of(frames)).encode(), 0);
    }
}
