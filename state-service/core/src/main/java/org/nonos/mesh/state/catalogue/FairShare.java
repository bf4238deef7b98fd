package org.nonos.mesh.state.catalogue;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records in groups, of which only so many are kept: the group with most gives way first, its first record first. What
 * stays follows from the records alone, in whatever order they came: it is what lies foremost when each group's records
 * are counted from its last one, so a further record never brings back one that gave way.
 *
 * <p>Half of the room is reserved for established groups: of the two classes, the one with more records gives way.
 *
 * @param <G> whose records they are
 * @param <R> a record
 */
final class FairShare<G extends Comparable<G>, R> {

    private final Comparator<R> order;
    private final Map<G, TreeSet<R>> groups = new HashMap<>();
    private final TreeSet<Group<G>> bySize =
            new TreeSet<>(Comparator.<Group<G>>comparingInt(Group::size).thenComparing(Group::name));
    private final TreeSet<Group<G>> establishedBySize = new TreeSet<>(bySize.comparator());
    private final Set<G> established = new HashSet<>();
    private int size;
    private int establishedSize;

    private record Group<G>(G name, int size) {}

    /** @param order total, over the records of a group; the first one gives way first */
    FairShare(Comparator<R> order) {
        this.order = order;
    }

    /** False when it was there already. */
    boolean add(G group, R item) {
        TreeSet<R> items = groups.computeIfAbsent(group, _ -> new TreeSet<>(order));
        if (!items.add(item)) {
            return false;
        }
        resized(group, items.size() - 1, items.size());
        return true;
    }

    boolean remove(G group, R item) {
        TreeSet<R> items = groups.get(group);
        if (items == null || !items.remove(item)) {
            return false;
        }
        resized(group, items.size() + 1, items.size());
        if (items.isEmpty()) {
            groups.remove(group);
        }
        return true;
    }

    void setEstablished(G group, boolean isEstablished) {
        TreeSet<R> items = groups.get(group);
        int count = items == null ? 0 : items.size();
        resized(group, count, 0);
        if (isEstablished) {
            established.add(group);
        } else {
            established.remove(group);
        }
        resized(group, 0, count);
    }

    private void resized(G group, int before, int now) {
        TreeSet<Group<G>> ofItsClass = established.contains(group) ? establishedBySize : bySize;
        ofItsClass.remove(new Group<>(group, before));
        if (now > 0) {
            ofItsClass.add(new Group<>(group, now));
        }
        size += now - before;
        establishedSize += established.contains(group) ? now - before : 0;
    }

    boolean contains(G group, R item) {
        TreeSet<R> items = groups.get(group);
        return items != null && items.contains(item);
    }

    /** The one that gives way next; null when there is none. */
    @Nullable
    R next() {
        if (size == 0) {
            return null;
        }
        TreeSet<R> largest = groups.get(
                (2 * establishedSize > size ? establishedBySize : bySize).last().name());
        return largest == null ? null : largest.first();
    }

    int size() {
        return size;
    }
}
