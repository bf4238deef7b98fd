package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Decoded;

/** What happens to a mesh besides its nodes' own doings. {@code docs/internals/simulator.md} has the form of its file. */
record Scenario(List<Happening> happenings) {

    static final Scenario NONE = new Scenario(List.of());

    record Happening(long atMillis, Action what) {}

    /** A share is one of the honest nodes that run at that time. */
    sealed interface Action {}

    record Partition(double share, long forMillis) implements Action {}

    record Kill(double share, long forMillis) implements Action {}

    record Leave(double share) implements Action {}

    record Vanish(double share) implements Action {}

    /** @param share of all links */
    record CutLinks(double share) implements Action {}

    record LimitUplinks(double share, int kilobytesPerSecond) implements Action {}

    record Host(int count) implements Action {}

    record Visit(int count, long withinMillis) implements Action {}

    record Join(int count, Conduct conduct) implements Action {}

    record SetClocks(double share, long byMillis) implements Action {}

    record BeginChurn(double share) implements Action {}

    record LimitAttackEdges(int count) implements Action {}

    record Publish(int count) implements Action {}

    record Fetch(int count, long withinMillis) implements Action {}

    record Flood(int identities, int networks, long withinMillis) implements Action {}

    record Newcomer() implements Action {}

    /** @param awakeMillis the mean; they sleep twice as long */
    record Laptops(int count, long awakeMillis) implements Action {}

    record Use(int count, long withinMillis) implements Action {}

    record AdmitGuests(int count, long withinMillis) implements Action {}

    record Retire(int servers) implements Action {}

    record SecondMesh(int servers) implements Action {}

    record Meet() implements Action {}

    record Part() implements Action {}

    record Count() implements Action {}

    record Measure() implements Action {}

    record Share(int count, int kilobytes) implements Action {
        /** Three chunks. */
        static final int DEFAULT_KILOBYTES = 150;
    }

    record Read(int count, long withinMillis) implements Action {}

    static Decoded<Scenario> read(List<String> lines) {
        List<Happening> happenings = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line =
                    lines.get(i).replaceAll("#.*", "").replaceAll("\\h+", " ").strip();
            if (line.isEmpty()) {
                continue;
            }
            ScenarioWords words = new ScenarioWords(line);
            happenings.add(new Happening(words.millis(), action(words)));
            Optional<String> problem = words.problem();
            if (problem.isPresent()) {
                return Decoded.refused("bad-scenario", "line " + (i + 1) + ": \"" + line + "\" " + problem.get());
            }
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return Decoded.ok(new Scenario(List.copyOf(happenings)));
    }

    private static Action action(ScenarioWords words) {
        return switch (words.oneOf(Verb.values())) {
            case PARTITION -> new Partition(words.share(), words.millis());
            case KILL -> new Kill(words.share(), words.millis());
            case LEAVE -> new Leave(words.share());
            case JOIN -> new Join(words.count(), words.hasMore() ? words.oneOf(Conduct.values()) : Conduct.HONEST);
            case CLOCK -> new SetClocks(words.share(), words.signedMillis());
            case CHURN -> new BeginChurn(words.share());
            case EDGES -> new LimitAttackEdges(words.count());
            case PUBLISH -> new Publish(words.count());
            case FETCH -> new Fetch(words.count(), words.hasMore() ? words.millis() : 0);
            case FLOOD -> new Flood(words.count(), Math.max(1, words.count()), words.millis());
            case LAPTOPS -> new Laptops(words.count(), words.millis());
            case USE -> new Use(words.count(), words.millis());
            case GUESTS -> new AdmitGuests(words.count(), words.millis());
            case RETIRE -> new Retire(words.count());
            case SECOND -> new SecondMesh(words.count());
            case MEET -> new Meet();
            case PART -> new Part();
            case COUNT -> new Count();
            case MEASURE -> new Measure();
            case NEWCOMER -> new Newcomer();
            case SHARE -> new Share(words.count(), words.hasMore() ? words.count() : Share.DEFAULT_KILOBYTES);
            case READ -> new Read(words.count(), words.millis());
            case VANISH -> new Vanish(words.share());
            case CUT -> new CutLinks(words.share());
            case UPLINK -> new LimitUplinks(words.share(), words.rate());
            case HOST -> new Host(words.count());
            case VISIT -> new Visit(words.count(), words.millis());
        };
    }

    private enum Verb {
        PARTITION,
        KILL,
        LEAVE,
        JOIN,
        CLOCK,
        CHURN,
        EDGES,
        PUBLISH,
        FETCH,
        VANISH,
        CUT,
        UPLINK,
        HOST,
        VISIT,
        FLOOD,
        NEWCOMER,
        SHARE,
        READ,
        LAPTOPS,
        USE,
        GUESTS,
        RETIRE,
        SECOND,
        MEET,
        PART,
        COUNT,
        MEASURE
    }
}
