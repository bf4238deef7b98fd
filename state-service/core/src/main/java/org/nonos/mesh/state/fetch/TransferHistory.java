package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/**
 * In what order fetches began, and how the last of them ended. The order is kept apart from their times, which are of
 * clocks that may have been set since.
 */
final class TransferHistory {

    private final int most;
    private final List<Begun> begun = new ArrayList<>();
    private final Map<String, TransferInfo> ended = new HashMap<>();

    /** @param restoredAtMillis when it began, for those of earlier runs: they are all that is known of their order */
    private record Begun(String transferId, long restoredAtMillis) {}

    /** @param most ended ones that are remembered */
    TransferHistory(int most) {
        this.most = most;
    }

    /** One of an earlier run, in any order, before the first of this one. */
    void restore(TransferInfo info) {
        begun.add(new Begun(info.transferId(), info.startedAtMillis()));
        begun.sort(Comparator.comparingLong(Begun::restoredAtMillis));
        if (info.state() != TransferState.RUNNING) {
            ended.put(info.transferId(), info);
        }
    }

    void began(String transferId) {
        begun.add(new Begun(transferId, Long.MAX_VALUE));
    }

    boolean knows(String transferId) {
        return begun.stream().anyMatch(each -> each.transferId().equals(transferId));
    }

    /** The ids of those that are forgotten for it. */
    List<String> ended(TransferInfo info) {
        ended.put(info.transferId(), info);
        List<String> forgotten = begun.stream()
                .map(Begun::transferId)
                .filter(ended::containsKey)
                .limit(Math.max(0, ended.size() - most))
                .toList();
        forgotten.forEach(ended::remove);
        begun.removeIf(each -> forgotten.contains(each.transferId()));
        return forgotten;
    }

    /** @param live how those stand that have not ended */
    List<TransferInfo> newestFirst(Function<String, Optional<TransferInfo>> live) {
        return begun.reversed().stream()
                .map(Begun::transferId)
                .flatMap(id -> find(id, live).stream())
                .toList();
    }

    Optional<TransferInfo> find(String transferId, Function<String, Optional<TransferInfo>> live) {
        return Optional.ofNullable(ended.get(transferId)).or(() -> live.apply(transferId));
    }
}
