package org.nonos.mesh.kit.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.core.Addition;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;

class DiskBudgetTest {

    private static final long PATIENT_MILLIS = 60_000;

    /** The core passes each input on as its effect. */
    private sealed interface Change {
        Write write();

        Ask<Boolean> ask();
    }

    private record Plain(Write write, Ask<Boolean> ask) implements Change {}

    private record Added(Write write, Ask<Boolean> ask) implements Change, Addition {}

    private final Map<String, byte[]> rows = new ConcurrentHashMap<>();
    private final Findings findings = new Findings();
    private volatile DiskBudget budget = DiskBudget.AMPLE;
    private volatile boolean refuses;

    private final Store store = new Store() {
        @Override
        public void commit(List<Write> writes) {
            if (refuses) {
                throw new StoreException("the disk is full", StoreTrouble.FULL, null);
            }
            writes.forEach(write -> rows.compute(new String(write.key(), UTF_8), (_, _) -> write.value()));
        }

        @Override
        public DiskBudget budget() {
            return budget;
        }

        @Override
        public Optional<byte[]> get(String table, byte[] key) {
            return Optional.ofNullable(rows.get(new String(key, UTF_8)));
        }

        @Override
        public void scan(String table, BiConsumer<byte[], byte[]> visitor) {}

        @Override
        public List<Entry> page(String table, byte[] afterKey, int limit) {
            return List.of();
        }

        @Override
        public long usedBytes() {
            return 0;
        }

        @Override
        public void close() {}
    };

    private final EffectHandler<Change> handler = new EffectHandler<>() {
        @Override
        public List<Write> writesOf(Change change) {
            return List.of(change.write());
        }

        @Override
        public Set<String> tablesOfPeers() {
            return Set.of("peers");
        }

        @Override
        public void carryOut(Change change) {
            change.ask().answer(true);
        }
    };

    private final LayerCore<Change, Change> core = (input, _, out) -> out.add(input);

    private final LayerLoop<Change, Change> loop = new LayerLoop<>(
                    "test",
                    new CoreLoop<>("test", core, () -> 0, handler, store, findings, 10),
                    new Refusals(new SimpleMeterRegistry(), "test"),
                    findings,
                    Finding.warning("TEST-OVERLOADED", "Too much.", "Wait."))
            .start();

    @AfterEach
    void close() {
        loop.close();
    }

    private static Write put(String table, String key, int value) {
        return Write.put(table, key.getBytes(UTF_8), new byte[] {(byte) value});
    }

    private CompletableFuture<Boolean> change(Write write, long patienceMillis) {
        return loop.ask(ask -> new Plain(write, ask), patienceMillis);
    }

    @ParameterizedTest
    @CsvSource({
        "64, 2048, AMPLE",
        "64, 2047, OWN_ONLY",
        "64, 1366, OWN_ONLY",
        "64, 1365, FULL",
        "100000, 32768, AMPLE",
        "100000, 8192, OWN_ONLY",
        "100000, 8191, FULL"
    })
    void peersGetHalfOfTheReserveAndUsersLeaveTheLastOfIt(long diskMib, long freeKib, DiskBudget expected) {
        assertThat(DiskBudget.of(freeKib << 10, diskMib << 20)).isEqualTo(expected);
    }

    @Test
    void aFullDiskRefusesAdditionsButNotRemovals() {
        budget = DiskBudget.OWN_ONLY;
        loop.<Boolean>ask(ask -> new Added(put("own", "old", 1), ask), PATIENT_MILLIS)
                .join();
        budget = DiskBudget.FULL;

        assertThatThrownBy(loop.<Boolean>ask(ask -> new Added(put("own", "new", 1), ask))::join)
                .hasCauseInstanceOf(StoreException.class);
        change(Write.delete("own", "old".getBytes(UTF_8)), PATIENT_MILLIS).join();

        assertThat(rows).isEmpty();
    }

    @Test
    void aRequestThatWasRefusedWhileItWaitedForTheDiskIsNeverCarriedOut() {
        refuses = true;
        CompletableFuture<Boolean> begun = change(put("own", "begun", 1), PATIENT_MILLIS);
        await().until(() -> !findings.standing().isEmpty());

        assertThatThrownBy(change(put("own", "refused", 1), 50)::join).hasCauseInstanceOf(StoreException.class);
        refuses = false;
        change(put("own", "later", 1), PATIENT_MILLIS).join();

        assertThat(begun).isCompletedWithValue(true);
        assertThat(rows).containsOnlyKeys("begun", "later");
    }

    @Test
    void peersAddNoRowsToTheSecondHalfOfTheReserve() {
        change(put("peers", "known", 1), PATIENT_MILLIS).join();
        budget = DiskBudget.OWN_ONLY;

        for (Write write : List.of(put("peers", "known", 2), put("peers", "stranger", 2), put("own", "guard", 2))) {
            change(write, PATIENT_MILLIS).join();
        }

        assertThat(rows).containsOnlyKeys("known", "guard");
        assertThat(rows.get("known")).containsExactly(2);
    }
}
