package org.nonos.mesh.tests.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One action of a user, or one accident. Every step is valid in every state, so any part of a sequence is a sequence. */
record Step(Kind kind, int a, int b) {
    /** With how often each is drawn. */
    enum Kind {
        UPDATE(14),
        SHARE(4),
        EDIT(2),
        DELETE(2),
        EMPTY_SOURCE(3),
        EXCLUDE(3),
        INTERRUPTED_GET(1),
        FORCE(1),
        OVERWRITE(1),
        CANCEL(2),
        LABEL(1),
        UNDO(2),
        WITHDRAW(3),
        GET(3),
        FOLLOW(9),
        EDIT_COPY(2),
        BACK_UP(4),
        RESTORE(4),
        RECOVER(2),
        ROTATE(4),
        REVOKE(1),
        FILL_QUOTA(2),
        OFFLINE(3),
        CLOCK_JUMP(3),
        KILL(3),
        RESTART(2),
        REPAIR(9),
        WAIT(6);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    /** What people often do next, and chance alone seldom does. */
    private static final Map<Kind, Kind> REACTIONS = Map.of(
            Kind.RESTORE,
            Kind.ROTATE,
            Kind.OFFLINE,
            Kind.WITHDRAW,
            Kind.CLOCK_JUMP,
            Kind.REPAIR,
            Kind.WITHDRAW,
            Kind.RESTORE);

    /** Each sequence leaves a third of the kinds out, which lets the others meet more often (swarm testing). */
    static List<Step> draw(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Kind> kinds = Stream.of(Kind.values())
                .filter(it -> it == Kind.UPDATE || it == Kind.REPAIR || random.nextInt(3) > 0)
                .flatMap(it -> Collections.nCopies(it.weight, it).stream())
                .toList();
        Stream<Step> opening = Stream.of(
                new Step(Kind.SHARE, 0, 0),
                new Step(Kind.BACK_UP, 0, 0),
                new Step(Kind.UPDATE, 6 + random.nextInt(6), 1));
        return Stream.concat(
                        opening,
                        Stream.generate(() -> new Step(
                                kinds.get(random.nextInt(kinds.size())), random.nextInt(12), random.nextInt(12))))
                .flatMap(it -> REACTIONS.containsKey(it.kind) && random.nextInt(3) == 0
                        ? Stream.of(it, new Step(REACTIONS.get(it.kind), it.a, random.nextInt(12)))
                        : Stream.of(it))
                .limit(count)
                .toList();
    }

    /** Most steps concern one zone. */
    String name() {
        return a < 9 ? "x" : "y";
    }

    String file() {
        return List.of("a", "b", "pay.csv", "d/c").get(b % 4);
    }

    @Override
    public String toString() {
        return kind + " " + a + " " + b;
    }
}
