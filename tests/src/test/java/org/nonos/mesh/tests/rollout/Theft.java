package org.nonos.mesh.tests.rollout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;

/** Lists what a thief of the zone's key tries. The {@link Oracle} fails if a follower that requires approvals falls for it. */
enum Theft {
    OLD_RELEASE_WITH_ITS_APPROVALS,
    OWN_RELEASE_WITH_REAL_APPROVALS,
    APPROVALS_OF_ANOTHER_LABEL,
    ONE_STOLEN_MEMBER_KEY,
    FORMER_MEMBERS,
    NO_APPROVALS_IN_THE_COMPANION;

    private static final int PASSES = 2;

    private static final List<Event> ORDINARY = List.of(
            Event.RELEASE,
            Event.RELEASE,
            Event.RELEASE,
            Event.KILL_DURING_RELEASE,
            Event.KILL_DURING_RELEASE,
            Event.ROLLBACK,
            Event.RESTART,
            Event.COMMAND_REPEATED,
            Event.KEY_REPLACED,
            Event.LABEL_REMOVED);

    /** Mixes every theft with ordinary events. The members change before each pass. */
    static void live(World world, RandomGenerator random) {
        world.begin();
        Maintainers maintainers = world.requireApprovals();
        List<Runnable> deck = new ArrayList<>();
        ORDINARY.forEach(it -> deck.add(() -> world.apply(it)));
        Stream.of(values()).forEach(it -> deck.add(() -> it.attempt(world, maintainers)));
        for (int pass = 0; pass < PASSES; pass++) {
            // This release still waits for its delay when its maintainers are replaced.
            world.apply(Event.RELEASE);
            world.round(false);
            world.pass(Intervals.DAY);
            maintainers.replaceMembers();
            world.apply(Event.RELEASE);
            world.round(false);
            Collections.shuffle(deck, random);
            for (Runnable card : deck) {
                card.run();
                world.round(false);
                world.pass(random.nextLong(2 * Intervals.DAY));
                world.round(false);
            }
            // Even the longest delay ends before the maintainers change again.
            world.apply(Event.RELEASE);
            world.round(false);
            world.pass(5 * Intervals.DAY);
            world.round(false);
        }
    }

    private void attempt(World world, Maintainers maintainers) {
        world.note(name());
        Publisher publisher = world.publisher;
        Maintainers.Decision old = maintainers.earlierDecision();
        if (this != OLD_RELEASE_WITH_ITS_APPROVALS) {
            publisher.publishRelease(false, false);
        }
        Published own = publisher.held().getLast();
        switch (this) {
            case OLD_RELEASE_WITH_ITS_APPROVALS -> publisher.write(old.release(), old.companion());
            case OWN_RELEASE_WITH_REAL_APPROVALS -> {
                // The companion's label stays as it is.
            }
            case APPROVALS_OF_ANOTHER_LABEL -> publisher.write(own, maintainers.approveForCanary(own));
            case ONE_STOLEN_MEMBER_KEY -> publisher.write(own, maintainers.signTwiceWithOneKey(own));
            case FORMER_MEMBERS -> publisher.write(own, maintainers.signAsFounders(own));
            case NO_APPROVALS_IN_THE_COMPANION -> publisher.write(own, own.id());
        }
    }
}
