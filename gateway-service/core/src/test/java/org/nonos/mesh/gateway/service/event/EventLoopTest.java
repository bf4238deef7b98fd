package org.nonos.mesh.gateway.service.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.event.BatchTable;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.EventLimits;
import org.nonos.mesh.gateway.event.JournalReader;
import org.nonos.mesh.gateway.event.SendOutcome;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.util.retry.Retry;

/** The loop is not started at first, so its inputs wait as they do behind a slow disk. */
@Timeout(60)
class EventLoopTest {
    private final HybridIdentity identity = TestIdentities.of(1);
    private final LocalChannels channels = new LocalChannels(LocalTransport.InProcess.create());
    private Path file;
    private EventLoop loop;
    private OperatorEventService events;

    @BeforeEach
    void open(@TempDir Path folder) {
        file = folder.resolve("db");
        loop = new EventLoop(
                new EventLoop.Parts(
                        SqliteStore.openMending(file),
                        new EventLimits(86_400_000, 1 << 20, 1 << 20),
                        identity,
                        null,
                        new EventCore.Surroundings(() -> true, () -> false, () -> false),
                        new GossipClient(channels),
                        channels.clock(),
                        new Refusals(new SimpleMeterRegistry(), "gateway"),
                        new Findings(),
                        1_000),
                new Random(1));
        events = new OperatorEventService(loop, identity, System::currentTimeMillis);
    }

    @AfterEach
    void close() {
        loop.close();
        channels.close();
    }

    @Test
    void anEventThatTimesOutHasAnUnknownOutcomeBecauseItIsStillSent() throws Exception {
        assertBusy(true);
        loop.start();
        while (loop.<BatchTable.Listing>askWithoutTimeout(ask -> new EventInput.ListNewest(Long.MAX_VALUE, 1, ask))
                        .get()
                        .total()
                == 0) {
            Thread.onSpinWait();
        }
    }

    @Test
    void anEventThatFindsNoRoomWasCertainlyNotSent() {
        while (loop.offer(new EventInput.Seal())) {
            Thread.onSpinWait();
        }
        assertBusy(false);
    }

    @Test
    void aReaderThatMeetsAChangedEventGetsAGapBeforeTheLaterOnes() throws Exception {
        loop.start();
        for (String text : List.of("pay 100", "pay 200")) {
            OperatorEvent event = OperatorEvent.sign(
                    identity.classical(), System.currentTimeMillis(), "orders", new TreeMap<>(Map.of("text", text)));
            loop.<SendOutcome>askWithoutTimeout(ask -> new EventInput.Send(event, Optional.empty(), ask))
                    .get();
        }
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file + "?busy_timeout=60000");
                Statement sql = other.createStatement()) {
            sql.executeUpdate("UPDATE r_batches SET v = unhex(replace(hex(v), hex('pay 100'), hex('pay 900')))");
        }
        JournalReader reader = new JournalReader(
                loop.journal(),
                loop.rows(),
                new JournalReader.Filter(Set.of("message"), "message", Set.of()),
                OptionalLong.of(0));

        assertThat(reader.next(Long.MAX_VALUE - 1))
                .map(item -> item instanceof JournalReader.Message it
                        ? it.event().attributes().get("text")
                        : "gap")
                .containsExactly("gap", "pay 200");
    }

    @Test
    void aRetryWithTheKeyGetsTheEventThatHadTimedOut() {
        Optional<Bytes32> key = Optional.of(Bytes32.ZERO);
        OperatorEvent first = notice("a");
        assertThatThrownBy(() -> events.send(first, key).block()).isInstanceOf(CallFailure.class);
        loop.start();

        assertThat(events.send(notice("a"), key).retry().block().eventId())
                .isEqualTo(first.id().hex());
        assertThat(events.newest(Long.MAX_VALUE, 9).retry().block().items()).hasSize(1);
        assertThatThrownBy(() -> events.send(notice("b"), key)
                        .retryWhen(Retry.indefinitely().filter(it -> ((CallFailure) it).isBusy()))
                        .block())
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.code()).isEqualTo(ErrorCodes.KEY_REUSED));
    }

    private OperatorEvent notice(String text) {
        return events.sign("notice", new TreeMap<>(Map.of("text", text)));
    }

    private void assertBusy(boolean outcomeUnknown) {
        assertThatThrownBy(() -> events.send(
                                events.sign("notice", new TreeMap<>(Map.of("text", "a"))), Optional.empty())
                        .block())
                .isInstanceOfSatisfying(CallFailure.class, failure -> {
                    assertThat(failure.isBusy()).isTrue();
                    assertThat(failure.isOutcomeUnknown()).isEqualTo(outcomeUnknown);
                });
    }
}
