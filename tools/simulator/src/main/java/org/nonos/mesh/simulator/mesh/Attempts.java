package org.nonos.mesh.simulator.mesh;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.simulation.VirtualTime;

/** Accounts for every planned fetch, or every planned visit: each has exactly one outcome. */
final class Attempts {

    /** What takes longer has failed. */
    static final long DEADLINE_MILLIS = 30_000;

    private final String name;
    private final Invariant invariant;
    private final RunResult result;
    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final Set<Attempt> open = new LinkedHashSet<>();
    private final Distribution millis = new Distribution();
    private long planned;

    enum Outcome {
        SUCCEEDED,
        FAILED,
        /** Its node or the only holder died, or the run ended, before the deadline. */
        ABANDONED,
        /** Never begun. */
        SKIPPED
    }

    Attempts(String name, Invariant invariant, RunResult result) {
        this.name = name;
        this.invariant = invariant;
        this.result = result;
    }

    /** To be followed by {@link #skip} or {@link #begin}. */
    void plan() {
        planned++;
    }

    void skip() {
        counts.merge(Outcome.SKIPPED, 1L, Long::sum);
    }

    Attempt begin(SimulatedNode node, VirtualTime time) {
        Attempt attempt = new Attempt(node, time);
        open.add(attempt);
        node.after(1_000 * DEADLINE_MILLIS, () -> attempt.fail(name + " not done within 30 s"));
        return attempt;
    }

    /** One that is abandoned if the holder stops, or a partition hides it, before it fails. */
    Attempt begin(SimulatedNode node, SimulatedNode holder, VirtualTime time) {
        Attempt attempt = begin(node, time);
        attempt.abandonUnless(() -> holder.isAlive() && node.reaches(holder));
        return attempt;
    }

    /** At the end of a run. */
    void abandonOpen() {
        List.copyOf(open).forEach(attempt -> attempt.end(Outcome.ABANDONED));
    }

    long planned() {
        return planned;
    }

    long count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    List<String> rows() {
        return planned == 0
                ? List.of()
                : List.of(
                        RunResult.row(
                                name + ": planned = succeeded + failed + abandoned + skipped",
                                "%d = %d + %d + %d + %d",
                                planned,
                                count(Outcome.SUCCEEDED),
                                count(Outcome.FAILED),
                                count(Outcome.ABANDONED),
                                count(Outcome.SKIPPED)),
                        RunResult.row(
                                name + " that succeeded: median, 95th percentile, worst time",
                                "%.1f s, %.1f s, %.1f s",
                                millis.at(0.5) / 1e3,
                                millis.at(0.95) / 1e3,
                                millis.at(1) / 1e3));
    }

    /** Only its first outcome counts. */
    final class Attempt {

        private final SimulatedNode node;
        private final VirtualTime time;
        private final long beganMillis;
        private BooleanSupplier possible = () -> true;

        private Attempt(SimulatedNode node, VirtualTime time) {
            this.node = node;
            this.time = time;
            this.beganMillis = time.nowMillis();
        }

        void succeed() {
            if (end(Outcome.SUCCEEDED)) {
                millis.add(time.nowMillis() - beganMillis);
                result.look(invariant, true, node::toString);
            }
        }

        /** @param holderRuns asked when it fails */
        void abandonUnless(BooleanSupplier holderRuns) {
            possible = holderRuns;
        }

        void abandon() {
            end(Outcome.ABANDONED);
        }

        void fail(String why) {
            if (!possible.getAsBoolean()) {
                abandon();
            } else if (end(Outcome.FAILED)) {
                result.look(invariant, false, () -> node + " in minute " + beganMillis / 60_000);
                result.refused(why);
            }
        }

        private boolean end(Outcome outcome) {
            boolean first = open.remove(this);
            if (first) {
                counts.merge(outcome, 1L, Long::sum);
            }
            return first;
        }
    }
}
