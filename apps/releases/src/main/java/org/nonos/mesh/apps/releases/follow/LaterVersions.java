package org.nonos.mesh.apps.releases.follow;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Backlog;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;

/**
 * Finds the releases that another replica of a site may run already, because a page from that replica can ask this one for its assets.
 * Such a release must meet the follow's requirement, and must have outlasted the shortest delay that the operator allows.
 */
public final class LaterVersions {

    /** A replica may hear of a move this much later than another one has switched. */
    static final long NEWS_MILLIS = 2_000;

    /** This is well below the minute for which proxies wait by default. */
    static final long MAX_WAIT_MILLIS = 20_000;

    private static final long POLL_MILLIS = 50;
    private static final int MAX_WAITING = 128;
    private static final int MAX_RELEASES = 4;

    private final FollowTable follows;
    private final LongConsumer sleepMillis;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);

    public LaterVersions(FollowTable follows, LongConsumer sleepMillis) {
        this.follows = follows;
        this.sleepMillis = sleepMillis;
    }

    /** Returns a search for one request. Each of its calls gives another held capsule, and waits for one that is on its way. */
    public Supplier<Optional<Bytes32>> after(String name, Bytes32 served) {
        return new Search(name, served)::next;
    }

    private final class Search {

        private final String name;
        private final Set<Bytes32> done = new HashSet<>();
        private final Set<Bytes32> admitted = new HashSet<>();
        private long waitedMillis;
        private boolean pending;

        Search(String name, Bytes32 served) {
            this.name = name;
            done.add(served);
        }

        Optional<Bytes32> next() {
            boolean mayWait = waiting.tryAcquire();
            try {
                return follows.find(name).flatMap(loops -> await(loops, mayWait));
            } finally {
                waiting.release(mayWait ? 1 : 0);
            }
        }

        private Optional<Bytes32> await(FollowLoops<NodeFollow> loops, boolean mayWait) {
            while (true) {
                pending = false;
                Optional<Bytes32> held = find(loops);
                if (held.isPresent()) {
                    return held;
                }
                if (!pending) {
                    loops.lookUpForVisitor();
                }
                boolean expected = pending || waitedMillis < NEWS_MILLIS || loops.isLookingForVisitor();
                if (!mayWait || !expected || waitedMillis >= MAX_WAIT_MILLIS) {
                    return Optional.empty();
                }
                sleepMillis.accept(POLL_MILLIS);
                waitedMillis += POLL_MILLIS;
            }
        }

        private Optional<Bytes32> find(FollowLoops<NodeFollow> loops) {
            RolloutStatus status = loops.follow().driver().status();
            Optional<Bytes32> running = status.accepted().map(Release::capsule);
            if (running.isEmpty() || done.add(running.get())) {
                return running;
            }
            RolloutState.Seen seen = status.state().seen();
            List<Release> later = status.state().backlog().waiting().reversed().stream()
                    .map(Backlog.Entry::release)
                    // An owner replaces her key after a theft, so a release from before that may be the thief's.
                    .filter(it -> it.zone().equals(seen.zone())
                            && it.version().epoch() == seen.version().epoch())
                    .filter(it -> status.problem().isEmpty()
                            || status.next().filter(it::isSame).isEmpty())
                    .filter(it -> loops.follow().untilEligibleMillis(it) <= MAX_WAIT_MILLIS - waitedMillis)
                    .limit(MAX_RELEASES)
                    .toList();
            for (Release release : later) {
                if (!done.contains(release.capsule()) && isReady(loops, release)) {
                    done.add(release.capsule());
                    return Optional.of(release.capsule());
                }
            }
            return Optional.empty();
        }

        /** Has the release fetched if it is acceptable and missing. */
        private boolean isReady(FollowLoops<NodeFollow> loops, Release release) {
            NodeFollow follow = loops.follow();
            Bytes32 capsule = release.capsule();
            try {
                if (follow.untilEligibleMillis(release) <= 0) {
                    if (admitted.add(capsule)) {
                        follow.requireConfirmed(capsule);
                        follow.judge().admitAhead(release);
                        if (follow.driver()
                                .status()
                                .next()
                                .filter(release::isSame)
                                .isEmpty()) {
                            loops.fetchAhead(capsule);
                        }
                    }
                    if (follow.host.describeCopy(capsule).isPresent()) {
                        // The state layer has now compared the proof with the content, and the approvals may have
                        // changed.
                        follow.judge().admitAhead(release);
                        return true;
                    }
                }
                pending = true;
            } catch (RolloutFailure | ZoneFailure _) {
                done.add(capsule);
            }
            return false;
        }
    }
}
