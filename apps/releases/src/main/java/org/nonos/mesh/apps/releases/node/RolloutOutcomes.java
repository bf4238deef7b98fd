package org.nonos.mesh.apps.releases.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.report.FollowerDetails;

/**
 * Keeps the outcomes in the labels' histories up to date. It reads the reports often after a move and then less often, and leaves a label
 * alone if no server has reported on its release within a quarter of an hour. Its calls block.
 */
public final class RolloutOutcomes {

    private static final long DISCOVERY_MILLIS = 15 * Intervals.MINUTE;
    private static final long MIN_PAUSE_MILLIS = 5 * Intervals.SECOND;
    private static final long MAX_PAUSE_MILLIS = 5 * Intervals.MINUTE;
    private static final long MAX_SKIPPED_MILLIS = 6 * Intervals.HOUR;
    private static final int METERED_SLOWDOWN = 12;

    /** A slow reading has crossed a slow line, which the release itself needs. The pause is at least this multiple of the reading's time. */
    private static final int PAUSE_PER_READING = 10;

    private final ZoneContext context;
    private final ReportService reports;
    private final ReleaseService releases;
    private final int slowdown;

    private record Turn(long endedAtMillis, long tookMillis) {}

    /** Only the thread of {@link #tick} uses this map. It has the last turn of each label, even if that was skipped. */
    private final Map<LabelName, Turn> turns = new HashMap<>();

    private final Map<LabelName, Long> readAtMillis = new HashMap<>();

    public RolloutOutcomes(ZoneContext context, ReportService reports, ReleaseService releases, boolean metered) {
        this.context = context;
        this.reports = reports;
        this.releases = releases;
        this.slowdown = metered ? METERED_SLOWDOWN : 1;
    }

    /** Reads the reports of the labels that are due. One thread calls this method every few seconds. */
    public void tick() {
        List<LabelName> names = releases.names();
        turns.keySet().retainAll(Set.copyOf(names));
        readAtMillis.keySet().retainAll(turns.keySet());
        for (LabelName name : names) {
            releases.current(name).filter(it -> isDue(name, it)).ifPresent(revision -> {
                long beganAtMillis = context.steadyMillis();
                if (!maySkip(name, revision)) {
                    refresh(name);
                    readAtMillis.put(name, context.steadyMillis());
                }
                turns.put(name, new Turn(context.steadyMillis(), context.steadyMillis() - beganAtMillis));
            });
        }
    }

    /** A reading takes a circuit to each store. In a small mesh the same few members relay all of them, and this node is a store itself. */
    private boolean maySkip(LabelName name, Revision revision) {
        Long lastMillis = readAtMillis.get(name);
        try {
            return revision.outcome() == Revision.Outcome.COMPLETE
                    && lastMillis != null
                    && context.steadyMillis() - lastMillis < MAX_SKIPPED_MILLIS
                    && reports.storesOnlyGoodNews(reports.labelOf(name.text()));
        } catch (ZoneFailure _) {
            return false;
        }
    }

    private boolean isDue(LabelName name, Revision revision) {
        long ageMillis = context.nowMillis() - revision.atMillis();
        Turn last = turns.get(name);
        return ageMillis >= slowdown * MIN_PAUSE_MILLIS
                && (revision.outcome() != Revision.Outcome.UNKNOWN || ageMillis < DISCOVERY_MILLIS)
                && (last == null || context.steadyMillis() - last.endedAtMillis() >= pauseMillis(last, ageMillis));
    }

    private long pauseMillis(Turn last, long ageMillis) {
        return Math.max(
                slowdown * Math.clamp(ageMillis / 4, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS),
                Math.min(PAUSE_PER_READING * last.tookMillis(), MAX_PAUSE_MILLIS));
    }

    /** Reads a label's reports now. If that fails, the history keeps what it knows. */
    public void refresh(LabelName name) {
        try {
            RolloutSummary summary = reports.status(reports.labelOf(name.text()));
            record(name, summary, summary.outcome(1));
        } catch (ZoneFailure _) {
            // The label names no capsule, or belongs to somebody else.
        }
    }

    /**
     * Reads a label's reports unless its release has completed, and returns whether it did. A server remembers only its last refusal, so this
     * precedes the next release. A label on which no server has ever reported is not kept waiting.
     */
    public boolean refreshIfUnsettled(LabelName name) {
        LabelHistory history = releases.recorded(name);
        boolean unsettled = history.current()
                        .filter(it -> it.outcome() != Revision.Outcome.COMPLETE)
                        .isPresent()
                && history.revisions().stream().anyMatch(it -> it.outcome() != Revision.Outcome.UNKNOWN);
        if (unsettled) {
            refresh(name);
        }
        return unsettled;
    }

    /** Reads a label's reports unless the history knows how the previous release has fared, so that most undos do not wait. */
    public void refreshForUndo(LabelName name) {
        LabelHistory history = releases.recorded(name);
        if (history.endsWithUndo()
                || history.previous()
                        .filter(it -> history.outcomeOf(it.capsule()) == Revision.Outcome.UNKNOWN)
                        .isPresent()) {
            refresh(name);
        }
    }

    /** Records what a reading of the reports has shown. */
    public void record(LabelName name, RolloutSummary summary, RolloutSummary.Outcome outcome) {
        if (!summary.servers().isEmpty() || !summary.members().missing().isEmpty()) {
            releases.record(
                    name,
                    summary.capsule(),
                    switch (outcome) {
                        case COMPLETE -> Revision.Outcome.COMPLETE;
                        case FAILED ->
                            summary.servers().stream()
                                            .allMatch(it -> it.standing() != RolloutSummary.Standing.FAILED
                                                    || it.report().running().equals(Optional.of(summary.capsule())))
                                    ? Revision.Outcome.UNHEALTHY
                                    : Revision.Outcome.FAILED;
                        case PENDING, OVERFLOW -> Revision.Outcome.PENDING;
                    });
            Set<Long> refused = summary.servers().stream()
                    .map(it -> it.report().details().refused())
                    .filter(it -> it != 0)
                    .collect(Collectors.toSet());
            releases.recordRefusals(name, capsule -> refused.contains(FollowerDetails.brief(capsule)));
        }
    }
}
