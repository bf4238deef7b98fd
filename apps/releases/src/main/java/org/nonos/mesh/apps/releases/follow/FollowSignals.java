package org.nonos.mesh.apps.releases.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Acts on the signals for one follow. It reads the label on its own thread, so a wait at a mirror that has gone silent does not hold it up.
 * A signal is only a reason to look or to fetch, and the label alone decides what runs.
 */
final class FollowSignals {

    /** The head may reach its directories after the signal, so the lookup is repeated for about two minutes. */
    private static final int MAX_LOOKUPS = 7;

    private static final long FIRST_RETRY_MILLIS = 2 * Intervals.SECOND;

    /** The nodes beyond a cut return over some seconds, so the label is read until this many lookups have succeeded. */
    private static final int READS_AFTER_REPAIR = 2;

    private static final int MAX_LOOKUPS_AFTER_REPAIR = 6;
    private static final long REPAIR_PAUSE_MILLIS = 10 * Intervals.SECOND;

    private final FollowParts parts;
    private final ZoneContext context;
    private final LabelFollow follow;
    private final Runnable onChange;
    private Optional<ZoneSignals> reader = Optional.empty();
    private final long openedAtMillis;
    private long cursor;

    /** A private candidate waits here until the signal of its source has come too. */
    private Optional<SignalInbox.Heard> privateCandidate = Optional.empty();

    private Optional<NodeId> source = Optional.empty();

    private ZoneVersion signalled = ZoneVersion.FIRST;
    private int lookups = MAX_LOOKUPS;
    private long dueAtMillis;

    private final AtomicBoolean repaired = new AtomicBoolean();
    private int readsLeft;
    private int repairLookupsLeft;
    private long repairLookupAtMillis;

    /** @param onChange runs when the follow's other threads may have new work */
    FollowSignals(FollowParts parts, LabelFollow follow, Runnable onChange) {
        this.parts = parts;
        this.context = parts.context();
        this.follow = follow;
        this.onChange = onChange;
        this.openedAtMillis = context.nowMillis();
    }

    /** Does what is due, and returns the milliseconds until it should be called again if no signal comes. */
    long advance() {
        readInbox();
        long idleMillis = followSignal();
        return idleMillis == 0 ? 0 : Math.min(idleMillis, catchUp());
    }

    /** Notes that an outage has ended, during which signals were lost. Any thread may call this method. */
    void repaired() {
        repaired.set(true);
    }

    private long catchUp() {
        if (repaired.getAndSet(false) && !keepsItsInterval()) {
            long atMillis = context.steadyMillis() + reactionMillis();
            repairLookupAtMillis =
                    readsLeft > 0 && repairLookupsLeft > 0 ? Math.min(repairLookupAtMillis, atMillis) : atMillis;
            readsLeft = READS_AFTER_REPAIR;
            repairLookupsLeft = MAX_LOOKUPS_AFTER_REPAIR;
        }
        if (readsLeft == 0 || repairLookupsLeft == 0) {
            return Intervals.DAY;
        }
        if (context.steadyMillis() < repairLookupAtMillis) {
            return repairLookupAtMillis - context.steadyMillis();
        }
        try {
            readsLeft -= follow.watch(false).sighting().confirmed() ? 1 : 0;
        } catch (ZoneFailure _) {
            // The follow's status shows the failure.
        }
        repairLookupsLeft--;
        repairLookupAtMillis = context.steadyMillis() + context.jitter(REPAIR_PAUSE_MILLIS);
        follow.driver().report(new RolloutInput.Repaired());
        onChange.run();
        return 0;
    }

    /** A follow with a fixed interval keeps to it, unless it may be waiting for a repair. */
    private boolean keepsItsInterval() {
        return follow.every.isPresent() && follow.driver().status().phase() == RolloutStatus.Phase.CURRENT;
    }

    private long reactionMillis() {
        return parts.reactsAtOnce(follow) ? 0 : context.jitter(SignalInbox.MAX_HIDDEN_REACTION_MILLIS);
    }

    private long followSignal() {
        if (!isBehind()) {
            return Intervals.DAY;
        }
        if (context.steadyMillis() < dueAtMillis) {
            return dueAtMillis - context.steadyMillis();
        }
        if (follow.lookingMillis() > 0) {
            // A mirror has announced the same version, and the end of that lookup wakes this thread.
            return Math.max(1, follow.lookingMillis());
        }
        try {
            follow.watch(false);
        } catch (ZoneFailure _) {
            // The follow's status shows the failure.
        }
        dueAtMillis = context.steadyMillis() + context.jitter(FIRST_RETRY_MILLIS << lookups);
        lookups++;
        onChange.run();
        return 0;
    }

    private boolean isBehind() {
        return lookups < MAX_LOOKUPS && isNews(signalled);
    }

    private boolean isNews(ZoneVersion version) {
        return version.compareTo(follow.driver().status().state().seen().version()) > 0;
    }

    private void readInbox() {
        Optional<ZoneSignals> current = follow.signals();
        if (!current.equals(reader)) {
            // The new key may open records that the old one did not.
            reader = current;
            cursor = 0;
            lookups = MAX_LOOKUPS;
        }
        List<SignalInbox.Heard> news = parts.inbox().after(cursor);
        if (!news.isEmpty()) {
            boolean catchingUp = cursor == 0;
            cursor = news.getLast().cursor();
            reader.ifPresent(signals -> {
                news.stream()
                        .flatMap(it -> signals.versionIn(it.record()).stream())
                        .max(Comparator.naturalOrder())
                        .filter(this::isNews)
                        .ifPresent(this::moved);
                news.forEach(it -> source = signals.sourceIn(it.record()).or(() -> source));
                takeNewestCandidate(signals, catchingUp ? sinceLastKnownMove(signals, news) : news);
                takePrivateCandidate(signals);
                news.forEach(it -> signals.unpatchedIn(
                                it.record(), follow.spec().name().label())
                        .ifPresent(capsule -> follow.unpatched = Optional.of(capsule)));
                if (follow.spec().reportAs().isPresent()) {
                    takeReportRequests(signals, news);
                }
            });
        }
    }

    /** A follow that began after a request was not running at the moment that the request asks about. */
    private void takeReportRequests(ZoneSignals signals, List<SignalInbox.Heard> news) {
        for (SignalInbox.Heard heard : news) {
            if (heard.cursor() >= openedAtMillis
                    && signals.requestsReport(
                            heard.record(), follow.spec().name().label())) {
                follow.requested(FollowerDetails.brief(heard.record().capsuleId()));
                onChange.run();
            }
        }
    }

    private void moved(ZoneVersion version) {
        if (keepsItsInterval()) {
            return;
        }
        long atMillis = context.steadyMillis() + reactionMillis();
        boolean behind = isBehind();
        dueAtMillis = behind ? Math.min(dueAtMillis, atMillis) : atMillis;
        signalled = behind && signalled.compareTo(version) > 0 ? signalled : version;
        lookups = 0;
    }

    /** A candidate from before a move that the follow already knows is probably an old release. If not, its signal is repeated. */
    private List<SignalInbox.Heard> sinceLastKnownMove(ZoneSignals signals, List<SignalInbox.Heard> news) {
        return news.reversed().stream()
                .takeWhile(
                        it -> signals.versionIn(it.record()).map(this::isNews).orElse(true))
                .toList()
                .reversed();
    }

    private void takeNewestCandidate(ZoneSignals signals, List<SignalInbox.Heard> news) {
        for (SignalInbox.Heard heard : news.reversed()) {
            if (signals.privateCandidateIn(heard.record(), follow.spec().name().label())
                    .isPresent()) {
                privateCandidate = Optional.of(heard);
                return;
            }
            Optional<Bytes32> capsule =
                    signals.candidateIn(heard.record(), follow.spec().name().label());
            if (capsule.isPresent()) {
                follow.copies().propose(capsule.get(), heard.expiresAtMillis());
                onChange.run();
                return;
            }
        }
    }

    private void takePrivateCandidate(ZoneSignals signals) {
        if (privateCandidate.isEmpty()
                || source.isEmpty()
                || !follow.spec().terms().listed()) {
            return;
        }
        SignalInbox.Heard heard = privateCandidate.get();
        try {
            signals.privateCandidateIn(heard.record(), follow.spec().name().label())
                    .ifPresent(capsule -> {
                        parts.host().hint(signals.address().accessKey(), capsule, source.orElseThrow());
                        follow.copies().propose(capsule, heard.expiresAtMillis());
                        onChange.run();
                    });
            privateCandidate = Optional.empty();
        } catch (RolloutFailure _) {
            // The state layer is away, and the next signal of any kind has this one tried again.
        }
    }
}
