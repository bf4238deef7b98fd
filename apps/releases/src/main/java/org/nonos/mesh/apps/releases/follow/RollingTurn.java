package org.nonos.mesh.apps.releases.follow;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.SealedReport;

/**
 * Lets a folder switch only while no other server does, and not at all once another has refused the release. The reports are the shared
 * registers of the one-bit algorithm (Lamport, "The Mutual Exclusion Problem, Part II", 1986, section 3.1): a server publishes its claim and
 * then reads all others, withdraws if a lower slot claims too, and waits for the higher ones. docs/spec/reports.md has the rules.
 */
final class RollingTurn {

    /** The report of a server that has the turn changes every minute. One that stands still for this long holds nobody up. */
    static final long SILENCE_MILLIS = 5 * Intervals.MINUTE;

    private static final long POLL_MILLIS = 2 * Intervals.SECOND;
    private static final long STOPPED_POLL_MILLIS = 30 * Intervals.SECOND;

    /** A large fleet polls more slowly, so that its stores get about 20 readings a second in all. */
    private static final long POLL_MILLIS_PER_SERVER = 50;

    /** Clocks differ, so a report's own date counts only if the report is far older than {@link #SILENCE_MILLIS}. */
    private static final long ANCIENT_MILLIS = Intervals.HOUR;

    private static final int CLAIM_VALUES = 255;

    private record Seen(long reportedAtMillis, long sinceMillis) {}

    private final ZoneContext context;
    private final Supplier<RolloutStatus> status;
    private volatile Optional<Bytes32> asked = Optional.empty();
    private volatile Optional<Bytes32> granted = Optional.empty();
    private volatile Optional<String> waitsFor = Optional.empty();
    private volatile boolean claiming;

    // Only the thread that calls advance uses these fields.
    private Map<Bytes32, Seen> seen = Map.of();
    private final Set<Bytes32> refusers = new HashSet<>();
    private Optional<Bytes32> considered = Optional.empty();
    private long dueAtMillis;

    RollingTurn(ZoneContext context, Supplier<RolloutStatus> status) {
        this.context = context;
        this.status = status;
    }

    /** Returns whether this server has the turn for a prepared release, and asks for it otherwise. This call does not block. */
    boolean admits(Release release) {
        asked = Optional.of(release.capsule());
        return granted.equals(asked);
    }

    Optional<String> waitsFor() {
        return waitsFor.filter(_ -> isAsking(status.get()));
    }

    int claim() {
        return claiming ? 1 + Math.floorMod(context.steadyMillis() / Intervals.MINUTE, CLAIM_VALUES) : 0;
    }

    /**
     * Takes the next step, and returns true if the server has just got the turn. One thread at a time calls this blocking method.
     *
     * @param publish sends the follow's present report, and returns whether another node has it
     */
    boolean advance(BooleanSupplier publish, ReportBoard board) {
        RolloutStatus now = status.get();
        if (granted.isPresent() && isBusy(now, granted.get())) {
            return false;
        }
        if (granted.isPresent() || !isAsking(now)) {
            asked = asked.filter(it -> !granted.equals(Optional.of(it)) && isAsking(now));
            granted = Optional.empty();
            claiming = false;
            waitsFor = Optional.empty();
            return false;
        }
        Bytes32 capsule = now.next().orElseThrow().capsule();
        if (!considered.equals(Optional.of(capsule))) {
            considered = Optional.of(capsule);
            refusers.clear();
        } else if (context.steadyMillis() < dueAtMillis) {
            return false;
        }
        if (!claiming && isFree(capsule, board)) {
            claiming = true;
        } else if (!claiming) {
            return false;
        }
        if (publish.getAsBoolean() && isFree(capsule, board)) {
            granted = Optional.of(capsule);
        }
        return granted.isPresent();
    }

    private boolean isAsking(RolloutStatus now) {
        return asked.isPresent()
                && asked.equals(now.next().map(Release::capsule))
                && now.lastFailure().isEmpty();
    }

    /** The turn lasts until the release has started and settled, or until the status shows why it has not. */
    private static boolean isBusy(RolloutStatus now, Bytes32 capsule) {
        return now.problem().isEmpty()
                && (now.verdict() != RolloutStatus.Verdict.ACTIVE
                        || now.next().map(Release::capsule).equals(Optional.of(capsule)));
    }

    /** Reads the reports. If they stand in the way, it notes why, and withdraws the claim unless only a higher slot has one. */
    private boolean isFree(Bytes32 capsule, ReportBoard board) {
        if (board.lacksList()) {
            return waiting(
                    "The label is public, so this server takes turns only with the nodes that it has accepted. Name them here with mesh rollout accept.",
                    POLL_MILLIS,
                    false);
        }
        Optional<ReportBoard.Reading> reading = board.read();
        if (reading.isEmpty()) {
            return waiting(
                    "The other servers' reports cannot be read, so this server does not know whose turn it is.",
                    POLL_MILLIS,
                    false);
        }
        Bytes32 own = reading.get().own();
        List<ReportKey.Opened> others = reading.get().all().stream()
                .filter(it -> !it.header().slot().equals(own))
                .toList();
        remember(others, capsule);
        Optional<ReportKey.Opened> refuser = others.stream()
                .filter(it -> refusers.contains(it.header().slot()))
                .findFirst();
        if (refuser.isPresent()) {
            return waiting(
                    "The server " + refuser.get().report().name()
                            + " has refused the release, so this server keeps its version.",
                    STOPPED_POLL_MILLIS,
                    false);
        }
        Optional<ReportKey.Opened> first = others.stream()
                .filter(it -> isSwitching(it.report()) && !isSilent(it.header()))
                .min(Comparator.comparing(it -> it.header().slot()));
        if (first.isPresent()) {
            return waiting(
                    "The server " + first.get().report().name() + " has the turn to switch.",
                    Math.max(POLL_MILLIS, others.size() * POLL_MILLIS_PER_SERVER),
                    own.compareTo(first.get().header().slot()) < 0);
        }
        waitsFor = Optional.empty();
        return true;
    }

    private boolean waiting(String sentence, long pauseMillis, boolean keepsClaim) {
        waitsFor = Optional.of(sentence);
        claiming = claiming && keepsClaim;
        dueAtMillis = context.steadyMillis() + context.jitter(pauseMillis);
        return false;
    }

    /** A restarted follower reports its refusal again only after a moment, so a refusal counts until its server has got further. */
    private void remember(List<ReportKey.Opened> others, Bytes32 capsule) {
        Map<Bytes32, Seen> next = new HashMap<>();
        for (ReportKey.Opened other : others) {
            Bytes32 slot = other.header().slot();
            FollowerReport report = other.report();
            Seen before = seen.get(slot);
            next.put(
                    slot,
                    before != null
                                    && before.reportedAtMillis()
                                            == other.header().atMillis()
                            ? before
                            : new Seen(other.header().atMillis(), context.steadyMillis()));
            if (other.header().untilMillis() <= context.nowMillis()
                    && !report.wanted().equals(Optional.of(capsule))) {
                // A server that is gone cannot take back what it said of this capsule before the label returned to it.
                refusers.remove(slot);
            } else if (refuses(report, capsule)) {
                refusers.add(slot);
            } else if (report.state() == FollowerReport.State.CURRENT
                    ? report.running().equals(Optional.of(capsule))
                    : report.state() == FollowerReport.State.WAITING) {
                refusers.remove(slot);
            }
        }
        seen = next;
        refusers.retainAll(next.keySet());
    }

    /** A lasting follow is also reported as failed if its command has merely been killed, which says nothing against the release. */
    private static boolean refuses(FollowerReport report, Bytes32 capsule) {
        return report.details().refused() == FollowerDetails.brief(capsule)
                || (!report.details().lasting()
                        && report.state() == FollowerReport.State.FAILED
                        && report.wanted().equals(Optional.of(capsule)));
    }

    /** A server that starts its release without a claim is new, has been restarted, or does not take turns. */
    private static boolean isSwitching(FollowerReport report) {
        return report.details().claim() != 0
                || (report.state() == FollowerReport.State.UPDATING
                        && report.running().isPresent()
                        && report.running().equals(report.wanted()));
    }

    private boolean isSilent(SealedReport.Header header) {
        return context.steadyMillis()
                                - Objects.requireNonNull(seen.get(header.slot()))
                                        .sinceMillis()
                        >= SILENCE_MILLIS
                || context.nowMillis() - header.atMillis() >= ANCIENT_MILLIS;
    }
}
