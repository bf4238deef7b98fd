package org.nonos.mesh.apps.releases.signal;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.signal.ZoneSignals;

/**
 * Has the lasting follows confirm a rollout that looks complete, because a killed server's last report still says that it is current. The
 * request is sent only once all servers look current, and all must answer the same request. They therefore ran the release at one moment.
 */
public final class FreshReports {

    /** A server that has answered no request for this long is shown as silent. */
    static final long ANSWER_MILLIS = 30 * Intervals.SECOND;

    private static final Backoff PAUSES = new Backoff(8 * Intervals.SECOND, Intervals.MINUTE);
    private static final int MAX_WAITS = 256;

    /** A later wait that reuses an earlier one's text must not profit from the earlier answers. */
    private static final long IDLE_MILLIS = Intervals.MINUTE;

    private record Key(ReportedLabel target, String text, Bytes32 capsule) {}

    /** A wait begins anew whenever the set of current servers changes. */
    private static final class Wait {
        final Set<String> current;
        final Deque<Long> requests = new ArrayDeque<>();
        long firstAskedAtMillis = Long.MAX_VALUE;
        long usedAtMillis;
        long askAtMillis;
        long pauseMillis;

        Wait(Set<String> current, long askAtMillis) {
            this.current = current;
            this.askAtMillis = askAtMillis;
        }
    }

    private final SignalSender sender;
    private final ZoneContext context;
    private final Map<Key, Wait> waits = new BoundedMap<>(MAX_WAITS);

    public FreshReports(SignalSender sender) {
        this.sender = sender;
        this.context = sender.context();
    }

    /**
     * Returns the summary as this wait may believe it, and asks the followers if that is due. It waits for no other node.
     *
     * @param text tells one wait from another
     */
    public synchronized RolloutSummary confirm(
            ReportedLabel target, String text, RolloutSummary stored, RolloutSummary.Expected expected) {
        Key key = new Key(target, text, stored.capsule());
        Wait known = waits.remove(key);
        if (!mayBeComplete(stored, expected)
                || stored.servers().stream()
                        .noneMatch(it -> it.report().details().lasting())) {
            return stored;
        }
        long nowMillis = context.steadyMillis();
        Set<String> current = stored.servers().stream()
                .filter(it -> it.standing() == RolloutSummary.Standing.CURRENT)
                .map(RolloutSummary.Server::id)
                .collect(Collectors.toSet());
        Wait wait = known != null && nowMillis - known.usedAtMillis < IDLE_MILLIS && known.current.equals(current)
                ? known
                : new Wait(
                        current, nowMillis + (current.size() == stored.servers().size() ? 0 : PAUSES.firstMillis()));
        wait.usedAtMillis = nowMillis;
        if (nowMillis >= wait.askAtMillis) {
            ask(target, wait, nowMillis);
        }
        RolloutSummary summary = wait.requests.stream()
                .min(Comparator.comparingLong(it -> stored.servers().stream()
                        .filter(server -> server.owes(it))
                        .count()))
                .map(best -> stored.confirmedBy(
                        best,
                        server -> nowMillis - wait.firstAskedAtMillis >= ANSWER_MILLIS
                                && wait.requests.stream().allMatch(server::owes)))
                .orElse(stored);
        if (summary.outcome(expected) != RolloutSummary.Outcome.COMPLETE) {
            waits.put(key, wait);
        }
        return summary;
    }

    /** A replica that was killed before the release stays behind until a request shows that it is gone. */
    private static boolean mayBeComplete(RolloutSummary stored, RolloutSummary.Expected expected) {
        return stored.outcome(expected) != RolloutSummary.Outcome.FAILED
                && stored.servers().stream()
                        .allMatch(it -> it.standing() == RolloutSummary.Standing.CURRENT
                                || it.report().details().replica());
    }

    private void ask(ReportedLabel target, Wait wait, long nowMillis) {
        byte[] random = new byte[Bytes32.LENGTH];
        context.random().nextBytes(random);
        Holder signal = ZoneSignals.reportRequest(
                target.link().address(), target.label(), Bytes32.of(random), sender.untilCycle());
        wait.requests.addFirst(FollowerDetails.brief(signal.capsuleId()));
        if (wait.requests.size() > FollowerDetails.MAX_ANSWERED) {
            wait.requests.removeLast();
        }
        wait.firstAskedAtMillis = Math.min(wait.firstAskedAtMillis, nowMillis);
        wait.pauseMillis = PAUSES.after(wait.pauseMillis);
        wait.askAtMillis = nowMillis + wait.pauseMillis;
        context.executor().execute(() -> sender.sendOnce(signal));
    }
}
