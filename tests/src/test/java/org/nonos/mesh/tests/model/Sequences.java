package org.nonos.mesh.tests.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nonos.mesh.tests.model.Step.Kind;

/** Draws the steps of one seed. Each sequence leaves some kinds and options out, which lets the others meet more often (swarm testing). */
final class Sequences {
    private static final int CHOICES = 12;

    /** The kinds that share, with the options that each always has. */
    private static final Map<Kind, Set<Option>> SHARING = Map.ofEntries(
            Map.entry(Kind.UPDATE, Set.of()),
            Map.entry(Kind.SHARE, Set.of()),
            Map.entry(Kind.UPLOAD, Set.of()),
            Map.entry(Kind.KEEP_WATCH, Set.of()),
            Map.entry(Kind.EMPTY_SOURCE, Set.of()),
            Map.entry(Kind.KILL, Set.of()),
            Map.entry(Kind.FRESH, Set.of(Option.FRESH)),
            Map.entry(Kind.SERVE_ALONE, Set.of(Option.FRESH, Option.NO_COPIES)),
            Map.entry(Kind.OVERFLOW, Set.of(Option.LARGE)),
            Map.entry(Kind.MOVE, Set.of(Option.OTHER_FOLDER)),
            Map.entry(Kind.EXCLUDE, Set.of(Option.EXCLUDE)),
            Map.entry(Kind.OVERWRITE, Set.of(Option.OVERWRITE)),
            Map.entry(Kind.CANCEL, Set.of(Option.CANCEL)));

    /** What people often do next, and chance alone seldom does. A reaction can have a reaction of its own. */
    private static final Map<Kind, List<Kind>> REACTIONS = Map.ofEntries(
            Map.entry(
                    Kind.RESTORE,
                    List.of(Kind.ROTATE, Kind.ROTATE, Kind.RECOVER_NAME, Kind.OVERWRITE, Kind.OVERWRITE, Kind.WEB_OFF)),
            Map.entry(Kind.RECOVER_NAME, List.of(Kind.NEW_LINK, Kind.NEW_LINK, Kind.BACK_UP)),
            Map.entry(Kind.BACK_UP, List.of(Kind.UPDATE, Kind.RECOVER_NAME, Kind.WEB_ON)),
            Map.entry(Kind.OFFLINE, List.of(Kind.WITHDRAW, Kind.NEW_LINK, Kind.FRESH, Kind.SERVE_ALONE)),
            Map.entry(Kind.OVERFLOW, List.of(Kind.OFFLINE)),
            Map.entry(Kind.NEW_LINK, List.of(Kind.WEB_ON, Kind.FOLLOW)),
            Map.entry(Kind.FILL_QUOTA, List.of(Kind.UPDATE)),
            Map.entry(Kind.EXCLUDE, List.of(Kind.UPDATE)),
            Map.entry(Kind.INTERRUPTED_GET, List.of(Kind.UPDATE)),
            Map.entry(Kind.CLOCK_JUMP, List.of(Kind.REPAIR)),
            Map.entry(Kind.WITHDRAW, List.of(Kind.RESTORE, Kind.SHARE)),
            Map.entry(Kind.KEEP_WATCH, List.of(Kind.MOVE, Kind.UPLOAD, Kind.RUN_WATCH)),
            Map.entry(Kind.MOVE, List.of(Kind.RUN_WATCH, Kind.SHARE)),
            Map.entry(Kind.UPLOAD, List.of(Kind.RUN_WATCH)),
            Map.entry(Kind.SHARE, List.of(Kind.RUN_WATCH, Kind.FOLLOW)));

    private final SplittableRandom random;
    private final List<Kind> kinds;
    private final List<Option> options;

    private Sequences(long seed) {
        random = new SplittableRandom(seed);
        Theme theme = Theme.of(seed);
        kinds = Stream.of(Kind.values())
                .filter(it -> it == Kind.UPDATE || it == Kind.REPAIR || theme.has(it) || random.nextInt(3) > 0)
                .flatMap(it -> Collections.nCopies(theme.weightOf(it), it).stream())
                .toList();
        options = Stream.of(Option.values())
                .filter(it -> it != Option.CANCEL && random.nextInt(3) > 0)
                .toList();
    }

    static List<Step> draw(long seed, int count) {
        return new Sequences(seed).draw(count);
    }

    private List<Step> draw(int count) {
        List<Step> steps = new ArrayList<>(List.of(new Step(Kind.SHARE), new Step(Kind.BACK_UP)));
        if (random.nextInt(3) > 0) {
            steps.add(1 + random.nextInt(2), new Step(Kind.WEB_ON));
        }
        steps.add(new Step(Kind.UPDATE, 6 + random.nextInt(6), 1, 0, Set.of()));
        while (steps.size() < count) {
            Step last = steps.getLast();
            steps.add(
                    REACTIONS.containsKey(last.kind()) && random.nextInt(3) > 0
                            ? step(anyOf(REACTIONS.get(last.kind())), last.a())
                            : step(anyOf(kinds), random.nextInt(CHOICES)));
        }
        return steps;
    }

    private Step step(Kind kind, int a) {
        Set<Option> chosen = new TreeSet<>(SHARING.getOrDefault(kind, Set.of()));
        if (SHARING.containsKey(kind)) {
            // A cancelled share leaves nothing behind, so its options cannot make the rest of the sequence dull.
            int odds = kind == Kind.CANCEL ? 2 : 10;
            options.stream().filter(_ -> random.nextInt(odds) == 0).forEach(chosen::add);
        }
        if (kind == Kind.KEEP_WATCH && random.nextBoolean()) {
            chosen.add(Option.INCLUDE_SECRETS);
        }
        if (kind == Kind.OVERWRITE && random.nextBoolean()) {
            chosen.add(Option.CANCEL);
        }
        return new Step(kind, a, random.nextInt(CHOICES), Interruption.drawMoment(random), chosen);
    }

    private Kind anyOf(List<Kind> all) {
        return all.get(random.nextInt(all.size()));
    }
}
