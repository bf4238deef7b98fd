package org.nonos.mesh.apps.releases.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.ZoneVersion;

/** Has the follows read their labels when another node signals that it has received a release file of their zone. */
public final class CarrierListener {

    private static final int MAX_FOLLOWS = 1_024;

    /** The signal that names the carrier may come later, and so may a path to it. The lookup is repeated for about two minutes. */
    private static final int MAX_LOOKUPS = 7;

    private static final long FIRST_RETRY_MILLIS = 2 * Intervals.SECOND;
    private static final long FETCH_RETRY_MILLIS = 10 * Intervals.SECOND;

    /** Whoever has a release file can signal, so signals of versions that no lookup finds are heeded ever more rarely. */
    private static final Backoff FALSE_SIGNALS = new Backoff(2 * Intervals.MINUTE, Intervals.DAY);

    /** Holds the last signal on which a follow has acted. */
    private record Heeded(ZoneVersion version, long atMillis, long pauseMillis) {}

    private final AllFollows follows;
    private final ZoneContext context;
    private final SignalInbox inbox;
    private final Map<String, Heeded> heeded = new BoundedMap<>(MAX_FOLLOWS);
    private final AtomicBoolean due = new AtomicBoolean();
    private long cursor;

    public CarrierListener(AllFollows follows) {
        this.follows = follows;
        this.context = follows.table().parts().context();
        this.inbox = follows.table().inbox();
    }

    /** Tells the listener that the inbox has news. This call does not block. */
    public void wake() {
        if (!due.getAndSet(true)) {
            context.executor().execute(this::readInbox);
        }
    }

    private synchronized void readInbox() {
        due.set(false);
        List<SignalInbox.Heard> news = inbox.after(cursor);
        if (news.isEmpty()) {
            return;
        }
        cursor = news.getLast().cursor();
        follows.running()
                .forEach(loops -> loops.follow()
                        .signals()
                        .map(it -> CarrierSignals.of(it.address()))
                        .flatMap(signals -> news.stream()
                                .flatMap(it -> signals.versionIn(it.record()).stream())
                                .max(Comparator.naturalOrder()))
                        .ifPresent(version -> heed(loops, version)));
    }

    private void heed(FollowLoops<?> loops, ZoneVersion version) {
        LabelFollow follow = loops.follow();
        RolloutStatus status = follow.driver.status();
        long nowMillis = context.steadyMillis();
        Optional<Heeded> last = Optional.ofNullable(heeded.get(follow.id));
        Optional<Heeded> unfound = last.filter(it -> isNews(follow, it.version()));
        if (isNews(follow, version)) {
            boolean keepsInterval = follow.every.isPresent() && status.phase() == RolloutStatus.Phase.CURRENT;
            if (!keepsInterval
                    && unfound.filter(it -> nowMillis - it.atMillis() < it.pauseMillis())
                            .isEmpty()) {
                long pauseMillis =
                        FALSE_SIGNALS.after(unfound.map(Heeded::pauseMillis).orElse(0L));
                heeded.put(follow.id, new Heeded(version, nowMillis, pauseMillis));
                lookUpAfter(reactionMillis(follow), loops, version, 0);
            }
        } else if (unfound.isEmpty()
                && status.lastFailure()
                        .filter(it -> it.kind() == RolloutFailure.Kind.TRANSIENT)
                        .isPresent()
                && last.filter(it -> nowMillis - it.atMillis() < FETCH_RETRY_MILLIS)
                        .isEmpty()) {
            // The follow has seen this version before its site was cut off, and has found no holder since.
            heeded.put(follow.id, new Heeded(version, nowMillis, 0));
            after(reactionMillis(follow), () -> AllFollows.retry(loops));
        }
    }

    private long reactionMillis(LabelFollow follow) {
        return follow.spec.terms().listed() ? 0 : context.jitter(SignalInbox.MAX_HIDDEN_REACTION_MILLIS);
    }

    private void lookUpAfter(long millis, FollowLoops<?> loops, ZoneVersion version, int done) {
        after(millis, () -> {
            if (done < MAX_LOOKUPS && !loops.follow().driver.isClosed() && isNews(loops.follow(), version)) {
                try {
                    loops.follow().watch(false);
                } catch (ZoneFailure _) {
                    // The follow's status shows the failure.
                }
                loops.wake();
                lookUpAfter(context.jitter(FIRST_RETRY_MILLIS << done), loops, version, done + 1);
            }
        });
    }

    private void after(long millis, Runnable work) {
        context.executor().afterMillis(millis, () -> context.executor().execute(work));
    }

    private static boolean isNews(LabelFollow follow, ZoneVersion version) {
        return version.compareTo(follow.driver.status().state().seen().version()) > 0;
    }
}
