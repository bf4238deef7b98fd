package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.RunningTable;

/** What the local runtime reports of the capsules that it runs. */
public final class RunningReports {

    private static final long MAX_LEASE_MILLIS = 86_400_000;

    private final RunningTable table;

    /** No lease ends before this time of day. */
    private long nextExpiryMillis = Long.MIN_VALUE;

    private OptionalLong clockOffsetMillis = OptionalLong.empty();

    public RunningReports(RunningTable table) {
        this.table = table;
    }

    /** Moves the leases with a jump of the clock, so that each lasts as long as it would have. A start cuts them to the longest lease. */
    public void turnTo(Clocks now, Effects<StateEffect> out) {
        long offsetMillis = now.wallMillis() - now.steadyMillis();
        long jumpMillis = offsetMillis - clockOffsetMillis.orElse(offsetMillis);
        boolean unchanged = clockOffsetMillis.isPresent() && Math.abs(jumpMillis) <= ClockCheck.TOLERANCE_MILLIS;
        clockOffsetMillis = OptionalLong.of(offsetMillis);
        if (unchanged) {
            return;
        }
        for (Running leased : table.all().stream().filter(Running::hasLease).toList()) {
            long endMillis =
                    Math.max(1, Math.min(leased.expiresAtMillis() + jumpMillis, now.wallMillis() + MAX_LEASE_MILLIS));
            if (endMillis != leased.expiresAtMillis()) {
                List<Write> writes = new ArrayList<>();
                table.add(leased.leasedUntil(endMillis), writes);
                out.add(new Persist(writes));
                nextExpiryMillis = Long.MIN_VALUE;
            }
        }
    }

    public void report(StateInput.ReportRunning report, Effects<StateEffect> out) {
        Running reported = report.capsule();
        Optional<Running> renewed = table.find(reported.capsuleId())
                .filter(it ->
                        it.hasLease() && reported.hasLease() && it.digest().equals(reported.digest()))
                .map(it -> it.leasedUntil(reported.expiresAtMillis()));
        List<Write> writes = new ArrayList<>();
        if (!table.add(renewed.orElse(reported), writes)) {
            out.add(new Answer<>(
                    report.ask(),
                    Reply.refused(
                            Why.TOO_MANY,
                            "The table of running capsules is full. Stop a capsule, or remove a report.")));
            return;
        }
        out.add(new Persist(writes));
        out.add(new Answer<>(report.ask(), Reply.given(report.capsule())));
        if (reported.hasLease()) {
            nextExpiryMillis = Math.min(nextExpiryMillis, reported.expiresAtMillis());
        }
        if (renewed.isPresent()) {
            return;
        }
        out.add(new Notify(
                        "capsule-running",
                        Map.of("capsuleId", report.capsule().capsuleId().hex()))
                .hiddenIf(report.capsule().hidden()));
    }

    public void remove(StateInput.RemoveRunning remove, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        Running stopped = table.remove(remove.capsuleId(), writes);
        if (stopped == null) {
            out.add(new Answer<>(
                    remove.ask(), Reply.refused(Why.NOT_FOUND, "This capsule is not reported as running.")));
            return;
        }
        out.add(new Persist(writes));
        out.add(new Answer<>(remove.ask(), Reply.given(stopped)));
        announceStop(stopped, out);
    }

    /** Removes the reports whose leases have ended by this time of day. */
    public void expire(long wallMillis, Effects<StateEffect> out) {
        if (wallMillis < nextExpiryMillis) {
            return;
        }
        nextExpiryMillis = Long.MAX_VALUE;
        for (Running leased : table.all().stream().filter(Running::hasLease).toList()) {
            if (leased.expiresAtMillis() > wallMillis) {
                nextExpiryMillis = Math.min(nextExpiryMillis, leased.expiresAtMillis());
            } else {
                List<Write> writes = new ArrayList<>();
                table.remove(leased.capsuleId(), writes);
                out.add(new Persist(writes));
                announceStop(leased, out);
            }
        }
    }

    /** Returns for how long {@link #expire} has nothing to do. */
    public long idleMillis(long wallMillis) {
        return Math.max(wallMillis, nextExpiryMillis) - wallMillis;
    }

    private static void announceStop(Running stopped, Effects<StateEffect> out) {
        out.add(new Notify(
                        "capsule-stopped",
                        Map.of("capsuleId", stopped.capsuleId().hex()))
                .hiddenIf(stopped.hidden()));
    }
}
