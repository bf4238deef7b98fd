package org.nonos.mesh.gateway.service.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.service.link.TrafficMeter;
import org.nonos.mesh.gateway.traffic.TrafficPlan;
import org.nonos.mesh.gateway.traffic.TrafficStage;

class MonthlyTrafficTest {

    @TempDir
    Path folder;

    private Instant now = Instant.parse("2026-05-17T12:00:00Z");
    private final List<TrafficStage> stages = new ArrayList<>();

    private MonthlyTraffic open() {
        return open(1_000_000);
    }

    private MonthlyTraffic open(long limitBytes) {
        MonthlyTraffic traffic = new MonthlyTraffic(
                new TrafficPlan(limitBytes, 1, TrafficPlan.Direction.SENT), new TrafficMeter(), folder, () -> now);
        traffic.subscribe(stages::add);
        return traffic;
    }

    private static EmbeddedChannel send(MonthlyTraffic traffic, int bytes) {
        EmbeddedChannel connection = new EmbeddedChannel();
        traffic.admit(connection);
        connection.writeOutbound(Unpooled.wrappedBuffer(new byte[bytes]));
        traffic.update();
        return connection;
    }

    @Test
    void theCountIncludesHeadersAndSurvivesACrash() {
        send(open(), 14_280);

        assertThat(open().usedBytes()).isEqualTo(15_140);
    }

    @Test
    void aStopStoresEvenTheLastFewBytes() {
        try (MonthlyTraffic traffic = open()) {
            send(traffic, 14);
        }

        assertThat(open().usedBytes()).isEqualTo(100);
    }

    @Test
    void aNewLimitIncludesTheEarlierTrafficOfTheMonth() {
        try (MonthlyTraffic unlimited = open(0)) {
            send(unlimited, 500_000);
        }
        try (MonthlyTraffic unlimited = open(0)) {
            send(unlimited, 500_000);
        }
        assertThat(stages).isEmpty();

        open().close();

        assertThat(stages).containsExactly(TrafficStage.EXHAUSTED);
    }

    @Test
    void aLargeCountSurvivesACrashWithoutALimit() {
        send(open(0), 10_000_000);

        assertThat(open(0).usedBytes()).isGreaterThan(10_000_000);
    }

    @Test
    void aDamagedFileStopsNoNodeWithoutALimit() throws IOException {
        Files.writeString(folder.resolve("traffic"), "2 TB");

        assertThat(open(0).usedBytes()).isZero();
    }

    @Test
    void visitorsAreTurnedAwayFromTheLimitUntilTheNextPeriod() {
        MonthlyTraffic traffic = open();
        assertThat(send(traffic, 860_000).writeInbound("request")).isTrue();

        EmbeddedChannel visitor = send(traffic, 100_000);
        assertThat(visitor.writeInbound("request")).isFalse();
        assertThat(visitor.isOpen()).isFalse();

        now = Instant.parse("2026-06-01T00:00:00Z");
        assertThat(send(traffic, 1).writeInbound("request")).isTrue();
        assertThat(stages).containsExactly(TrafficStage.SAVING, TrafficStage.EXHAUSTED, TrafficStage.NORMAL);
    }

    @Test
    void theLimitHoldsWhileTheCountCannotBeStored() throws IOException {
        MonthlyTraffic traffic = open();
        Files.createDirectories(folder.resolve("traffic/in-the-way"));

        send(traffic, 1_000_000);

        assertThat(stages).containsExactly(TrafficStage.EXHAUSTED);
    }

    @Test
    void aFileFromAWindowsEditorTakesEffectAtTheStart() throws IOException {
        Files.writeString(folder.resolve("traffic"), "\uFEFF2026-05-02  950000\t0\r\n");

        open().close();

        assertThat(stages).containsExactly(TrafficStage.REFUSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2026-13-01 1 1", "2026-05-01 -1 1", "2026-05-01 2 TB"})
    void aDamagedFileIsReportedWithItsRemedy(String content) throws IOException {
        Files.writeString(folder.resolve("traffic"), content);

        assertThatThrownBy(this::open).hasMessageContaining("delete it to count");
    }
}
