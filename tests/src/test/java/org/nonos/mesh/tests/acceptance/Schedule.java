package org.nonos.mesh.tests.acceptance;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides which test class starts next, from the {@link Weight}s of those that wait and run. It is not thread-safe. */
final class Schedule {
    /**
     * Classes that run alone come first, while the machine is still empty. Then come those that would leave processors idle at the end:
     * the ones that take turns on the shared mesh, the ones that wait, and the heavy ones.
     */
    private static final Comparator<Class<?>> ORDER = Comparator.<Class<?>, Boolean>comparing(
                    it -> weightOf(it) != Weight.ALONE)
            .thenComparing(it -> !sharesMesh(it))
            .thenComparing(it ->
                    sharesMesh(it) && it.getAnnotation(UsesSharedMesh.class).last())
            .thenComparing(it -> weightOf(it) != Weight.WAITING)
            .thenComparingInt(it -> -weightOf(it))
            .thenComparing(Class::getName);

    private final int capacity;
    private final Set<Class<?>> waiting = new TreeSet<>(ORDER);
    private final Set<Class<?>> running = new HashSet<>();

    Schedule(int capacity) {
        this.capacity = capacity;
    }

    void add(Class<?> test) {
        waiting.add(test);
    }

    /** Starts the class if its turn has come. No class overtakes one that waits for room, because light classes would starve heavy ones. */
    boolean tryStart(Class<?> test) {
        long load = running.stream().mapToLong(Schedule::weightOf).sum();
        boolean starts =
                next().filter(test::equals).isPresent() && (running.isEmpty() || load + weightOf(test) <= capacity);
        if (starts) {
            waiting.remove(test);
            running.add(test);
        }
        return starts;
    }

    private Optional<Class<?>> next() {
        return waiting.stream()
                .filter(test -> running.stream().noneMatch(other -> exclude(test, other)))
                .findFirst();
    }

    /** Returns whether two classes cannot run together even on an otherwise empty machine. */
    private boolean exclude(Class<?> one, Class<?> other) {
        return (sharesMesh(one) && sharesMesh(other)) || (long) weightOf(one) + weightOf(other) > capacity;
    }

    void remove(Class<?> test) {
        waiting.remove(test);
        running.remove(test);
    }

    boolean needsSharedMesh() {
        return Stream.concat(waiting.stream(), running.stream()).anyMatch(Schedule::sharesMesh);
    }

    static boolean sharesMesh(Class<?> test) {
        return test.isAnnotationPresent(UsesSharedMesh.class);
    }

    private static int weightOf(Class<?> test) {
        Weight weight = test.getAnnotation(Weight.class);
        return weight == null ? Weight.ORDINARY : weight.value();
    }
}
