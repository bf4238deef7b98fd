package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferProgress;
import org.nonos.mesh.state.api.TransferState;

class TransferHistoryTest {

    private final TransferHistory history = new TransferHistory(2);

    private static TransferInfo info(String id, TransferState state, long startedAtMillis) {
        return new TransferInfo(
                id,
                Bytes32.ZERO,
                FetchOptions.DEFAULT,
                state,
                new TransferProgress(0, 1, 0, 0, 0, 0, 0, 0, 0),
                "",
                FailureCause.OTHER,
                List.of(),
                startedAtMillis,
                state == TransferState.RUNNING ? 0 : startedAtMillis + 1,
                "",
                List.of(),
                "",
                TransferPhase.ACTIVE);
    }

    private List<String> newestFirst(String... live) {
        List<String> running = List.of(live);
        return history
                .newestFirst(id -> Optional.of(info(id, TransferState.RUNNING, 0))
                        .filter(info -> running.contains(info.transferId())))
                .stream()
                .map(TransferInfo::transferId)
                .toList();
    }

    @Test
    void thoseOfEarlierRunsAreInTheOrderOfTheirTimesWhateverTheStoreGivesFirst() {
        history.restore(info("b", TransferState.DONE, 20));
        history.restore(info("c", TransferState.RUNNING, 30));
        history.restore(info("a", TransferState.FAILED, 10));
        history.began("new");

        assertThat(newestFirst("c", "new")).containsExactly("new", "c", "b", "a");
    }

    @Test
    void whenThereIsNoRoomTheOneThatBeganFirstIsForgottenAndNoneThatStillRuns() {
        history.began("running");
        history.began("first");
        history.began("second");
        history.began("third");
        assertThat(history.ended(info("second", TransferState.DONE, 900))).isEmpty();
        assertThat(history.ended(info("first", TransferState.DONE, 800))).isEmpty();

        assertThat(history.ended(info("third", TransferState.FAILED, 1))).containsExactly("first");

        assertThat(newestFirst("running")).containsExactly("third", "second", "running");
        assertThat(history.knows("first")).isFalse();
        assertThat(history.knows("running")).isTrue();
    }
}
