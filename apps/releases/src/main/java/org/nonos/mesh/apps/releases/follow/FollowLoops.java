package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.apps.releases.signal.Sleep;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutDriver;
import org.nonos.mesh.rollout.follow.FollowPause;

/**
 * Runs the threads of a follow. They watch the label, act on signals, switch versions, and fetch candidates and approvals. None waits for another, so a
 * newer version can end a fetch that hangs.
 */
final class FollowLoops<F extends LabelFollow> {

    /** A node may need some minutes for its first links, so this many of its first lookups are repeated without backing off. */
    private static final int QUICK_RETRIES = 36;

    private static final long VISITOR_LOOKUP_MILLIS = 30 * Intervals.SECOND;

    private final FollowParts parts;
    private final ZoneContext context;
    private final F follow;
    private final RolloutDriver driver;
    private final FollowPause pause;
    private final Sleep watcher;
    private final Sleep switcher;
    private final Sleep listener;
    private final Sleep fetcher;
    private final Sleep carrier;
    private final FollowSignals signals;
    private final CandidateFetcher candidates;
    private final List<Runnable> subscriptions;
    private Optional<LabelSource.Lookup> last = Optional.empty();
    private int quickRetriesLeft = QUICK_RETRIES;
    private long nextLookupForVisitorMillis = Long.MIN_VALUE;
    private volatile boolean lookingForVisitor;

    FollowLoops(FollowParts parts, F follow) {
        this.parts = parts;
        this.context = parts.context();
        this.follow = follow;
        this.driver = follow.driver();
        this.watcher = new Sleep(context.executor());
        this.switcher = new Sleep(context.executor());
        this.listener = new Sleep(context.executor());
        this.fetcher = new Sleep(context.executor());
        this.carrier = new Sleep(context.executor());
        this.signals = new FollowSignals(parts, follow, () -> {
            switcher.wake();
            fetcher.wake();
            carrier.wake();
        });
        this.candidates = new CandidateFetcher(parts.host(), follow);
        this.subscriptions = List.of(
                parts.inbox().subscribe(listener::wake), context.repairs().subscribe(() -> {
                    signals.repaired();
                    listener.wake();
                }));
        this.pause = new FollowPause(
                follow.every.orElse(null),
                follow.spec().live(),
                this::awaitNews,
                context.steadyClock(),
                watcher::forMillis,
                context.random());
        // No signal announces the changes of a shared folder.
        if (!(follow instanceof FolderFollow folder && folder.subject.shared())) {
            pause.relyOnSignals(parts.reactsAtOnce(follow));
        }
    }

    F follow() {
        return follow;
    }

    FollowSignals signals() {
        return signals;
    }

    CandidateFetcher candidates() {
        return candidates;
    }

    void start() {
        startWatching();
        repeat(() -> {
            long idleMillis = driver.advance();
            if (idleMillis > 0 && follow.spec().reportAs().isPresent()) {
                Objects.requireNonNull(parts.onSettled().get()).run();
            }
            awaitWork(idleMillis);
        });
    }

    /** Starts only the threads that a folder needs, whose writer asks for each step. */
    void startWatching() {
        repeat(this::watch);
        repeat(() -> listener.forMillis(signals.advance()));
        repeat(() -> carrier.forMillis(follow.judge().advance()));
        if (follow instanceof NodeFollow || follow.spec().terms().listed()) {
            repeat(() -> fetcher.forMillis(candidates.advance()));
        }
    }

    /** Waits for this long, or until a lookup may have brought new work. */
    void awaitWork(long millis) {
        switcher.forMillis(millis);
    }

    /** An unexpected exception reaches the executor's log, and the loop begins again a minute later. */
    private void repeat(Runnable round) {
        context.executor().execute(() -> {
            try {
                while (!driver.isClosed()) {
                    round.run();
                }
            } finally {
                if (!driver.isClosed()) {
                    context.executor().afterMillis(Intervals.MINUTE, () -> repeat(round));
                }
            }
        });
    }

    void close() {
        driver.close();
        subscriptions.forEach(Runnable::run);
        wake();
    }

    /** Has a release fetched although its delay has not ended. */
    void fetchAhead(Bytes32 capsule) {
        follow.copies().proposeWaiting(capsule);
        fetcher.wake();
    }

    /** Reads the label in the background, because a visitor's request suggests that this node has missed a move. Visitors cannot make it do so often. */
    synchronized void lookUpForVisitor() {
        if (parts.metered() || lookingForVisitor || context.steadyMillis() < nextLookupForVisitorMillis) {
            return;
        }
        nextLookupForVisitorMillis = context.steadyMillis() + VISITOR_LOOKUP_MILLIS;
        lookingForVisitor = true;
        context.executor().execute(() -> {
            try {
                follow.watch(true);
                switcher.wake();
                carrier.wake();
            } catch (ZoneFailure _) {
                // The follow's status shows the failure.
            } finally {
                lookingForVisitor = false;
            }
        });
    }

    boolean isLookingForVisitor() {
        return lookingForVisitor;
    }

    void wakeSwitcher() {
        switcher.wake();
    }

    void wake() {
        watcher.wake();
        switcher.wake();
        listener.wake();
        fetcher.wake();
        carrier.wake();
    }

    /** Reads the label once, and returns when the next lookup is due. */
    void watch() {
        try {
            last = Optional.of(follow.watch(pause.expectsNoNews() || isAheadOfLastLookup()));
            quickRetriesLeft = 0;
        } catch (ZoneFailure _) {
            last = Optional.empty();
            if (quickRetriesLeft > 0) {
                quickRetriesLeft--;
                pause.expectNews();
            }
        }
        switcher.wake();
        listener.wake();
        carrier.wake();
        try {
            pause.await(last.map(LabelSource.Lookup::sighting)
                    .map(it -> new FollowPause.Round(it.version().toString(), it.confirmed())));
        } catch (InterruptedException _) {
            throw ZoneFailure.interrupted();
        }
    }

    /** Returns whether a signal has already caused the lookup for the news that a mirror brings. */
    private boolean isAheadOfLastLookup() {
        return last.filter(it -> it.sighting()
                                .version()
                                .compareTo(driver.status().state().seen().version())
                        < 0)
                .isPresent();
    }

    private FollowPause.News awaitNews() {
        Optional<Boolean> newer =
                last.filter(_ -> !driver.isClosed()).flatMap(it -> it.news().get());
        return new FollowPause.News(newer.orElse(false), newer.isPresent(), parts.metered());
    }
}
