package org.nonos.mesh.state.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairShareTest {

    private record Item(int group, int age) {}

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void whatStaysFollowsFromTheRecordsAndNotFromTheirOrder(long seed) {
        Random random = new Random(seed);
        List<Item> items = new ArrayList<>();
        for (int group = 0; group < 12; group++) {
            int size = random.nextInt(1, 40);
            for (int age = 0; age < size; age++) {
                items.add(new Item(group, age));
            }
        }
        int most = random.nextInt(1, items.size());
        Set<Item> expected = new HashSet<>(items.stream()
                .sorted(Comparator.comparing((Item item) -> placeFromLast(item, items))
                        .thenComparing(Item::group))
                .limit(most)
                .toList());
        for (int run = 0; run < 5; run++) {
            Collections.shuffle(items, random);
            assertThat(kept(items, most)).as("seed %d", seed).isEqualTo(expected);
        }
    }

    /** The closed form: how many of its group come after it. */
    private static long placeFromLast(Item item, List<Item> items) {
        return items.stream()
                .filter(other -> other.group() == item.group() && other.age() > item.age())
                .count();
    }

    private static Set<Item> kept(List<Item> items, int most) {
        FairShare<Integer, Item> share = new FairShare<>(Comparator.comparingInt(Item::age));
        Set<Item> kept = new HashSet<>();
        for (Item item : items) {
            share.add(item.group(), item);
            kept.add(item);
            if (share.size() > most) {
                Item next = Objects.requireNonNull(share.next());
                share.remove(next.group(), next);
                kept.remove(next);
            }
        }
        return kept;
    }

    @Test
    void whatIsGoneIsNotCounted() {
        FairShare<Integer, Item> share = new FairShare<>(Comparator.comparingInt(Item::age));
        assertThat(share.next()).isNull();
        assertThat(share.add(1, new Item(1, 1))).isTrue();
        assertThat(share.add(1, new Item(1, 1))).isFalse();
        assertThat(share.remove(2, new Item(2, 1))).isFalse();
        assertThat(share.size()).isEqualTo(1);
        assertThat(share.remove(1, new Item(1, 1))).isTrue();
        assertThat(share.next()).isNull();
        assertThat(share.size()).isZero();
    }
}
