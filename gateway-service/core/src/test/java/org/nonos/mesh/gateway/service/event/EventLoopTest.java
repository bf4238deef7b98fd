package org.nonos.mesh.gateway.service.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.event.BatchTable;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.EventLimits;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.store.SqliteStore;

/** The loop is not started at first, so its inputs wait as they do behind a slow disk. */
@Timeout(60)
class EventLoopTest {
    private final HybridIdentity identity = TestIdentities.of(1);
    private final LocalChannels channels = new LocalChannels(LocalTransport.InProcess.create());
    private EventLoop loop;
    private OperatorEventService events;

    @BeforeEach
    void open(@TempDir Path folder) {
        loop = new EventLoop(
                new EventLoop.Parts(
                        SqliteStore.open(folder.resolve("db")),
                        new EventLimits(86_400_000, 1 << 20, 1 << 20),
                        identity,
                        null,
                        new EventCore.Surroundings(() -> true, () -> false),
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

    private void assertBusy(boolean outcomeUnknown) {
        assertThatThrownBy(() -> events.send(events.sign("notice", new TreeMap<>(Map.of("text", "a"))))
                        .block())
                .isInstanceOfSatisfying(CallFailure.class, failure -> {
                    assertThat(failure.isBusy()).isTrue();
                    assertThat(failure.isOutcomeUnknown()).isEqualTo(outcomeUnknown);
                });
    }
}
