package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Schedules classes for two processors. */
class ScheduleTest {
    @Weight(Weight.ALONE)
    private interface Timed {}

    @Weight(Weight.HEAVY)
    private interface Heavy1 {}

    @Weight(Weight.HEAVY)
    private interface Heavy2 {}

    @UsesSharedMesh(last = true)
    private interface Changing {}

    @UsesSharedMesh
    private interface Reading {}

    private interface Plain1 {}

    private interface Plain2 {}

    private final Schedule schedule = new Schedule(6);
    private final List<Class<?>> known = new ArrayList<>();

    /** Adds the classes, and returns those that can start now. */
    private List<Class<?>> add(Class<?>... tests) {
        known.addAll(List.of(tests));
        List.of(tests).forEach(schedule::add);
        List<Class<?>> started = new ArrayList<>();
        for (int round = 0; round < known.size(); round++) {
            known.stream().filter(schedule::tryStart).forEach(started::add);
        }
        return started;
    }

    private List<Class<?>> end(Class<?> test) {
        schedule.remove(test);
        return add();
    }

    @Test
    void nothingRunsBesideAClassWithADeadline() {
        assertThat(add(Plain1.class, Timed.class)).containsExactly(Timed.class);
        assertThat(end(Timed.class)).containsExactly(Plain1.class);
        assertThat(add(Timed.class)).isEmpty();
    }

    @Test
    void heavyClassesTakeTurnsBesideOneOrdinaryClass() {
        assertThat(add(Plain1.class, Plain2.class, Heavy1.class, Heavy2.class))
                .containsExactly(Heavy1.class, Plain1.class);
        assertThat(end(Heavy1.class)).containsExactly(Heavy2.class);
        assertThat(end(Plain1.class)).containsExactly(Plain2.class);
    }

    @Test
    void theSharedMeshServesOneClassAtATimeUntilTheLastHasEnded() {
        assertThat(add(Changing.class, Reading.class, Plain1.class)).containsExactly(Reading.class, Plain1.class);
        assertThat(end(Reading.class)).containsExactly(Changing.class);
        assertThat(schedule.needsSharedMesh()).isTrue();
        end(Changing.class);
        assertThat(schedule.needsSharedMesh()).isFalse();
    }
}
