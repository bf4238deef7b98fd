package org.nonos.mesh.state.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.SimulatedDisk;

class FairShareTest {

    private record Item(int group, int age) {

        RecordKey key() {
            return new RecordKey(id(group), age, id(age));
        }
    }

    private static Bytes32 id(int number) {
        return Bytes32.of(ByteBuffer.allocate(32).putInt(number).array());
    }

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
                .sorted(Comparator.comparingLong((Item item) -> placeFromLast(item, items))
                        .thenComparingInt(Item::group))
                .limit(most)
                .toList());
        for (int run = 0; run < 5; run++) {
            Collections.shuffle(items, random);
            assertThat(kept(items, most))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            expected.stream().map(Item::key).toList());
        }
    }

    /** The closed form: how many of its group come after it. */
    private static long placeFromLast(Item item, List<Item> items) {
        return items.stream()
                .filter(other -> other.group() == item.group() && other.age() > item.age())
                .count();
    }

    private static Set<RecordKey> kept(List<Item> items, int most) {
        FairShare share = new FairShare(new WriteBuffer(new SimulatedDisk(0)), "t");
        Set<RecordKey> kept = new HashSet<>();
        for (Item item : items) {
            share.add(item.key());
            kept.add(item.key());
            if (share.size() > most) {
                RecordKey next = share.next().orElseThrow();
                share.remove(next);
                kept.remove(next);
            }
        }
        return kept;
    }

    @Test
    void whatIsGoneIsNotCounted() {
        RowTables rows = new MemoryTables();
        FairShare share = new FairShare(rows, "t");
        assertThat(share.next()).isEmpty();
        assertThat(share.add(new Item(1, 1).key())).isTrue();
        assertThat(share.add(new Item(1, 1).key())).isFalse();
        assertThat(share.remove(new Item(2, 1).key())).isFalse();
        assertThat(share.size()).isEqualTo(1);
        assertThat(share.remove(new Item(1, 1).key())).isTrue();
        assertThat(share.next()).isEmpty();
        assertThat(FairShare.tables("t").stream().flatMap(rows::all)).isEmpty();
    }

    @Test
    void noStrangerPushesOutAnEstablishedGroupNotEvenJustAfterARestart() {
        RowTables rows = new MemoryTables();
        FairShare share = new FairShare(rows, "t");
        share.setEstablished(id(1), true);
        Stream.of(new Item(1, 1), new Item(1, 2), new Item(1, 3), new Item(2, 1))
                .map(Item::key)
                .forEach(share::add);
        assertThat(share.next()).contains(new Item(2, 1).key());

        FairShare restarted = new FairShare(rows, "t");
        restarted.setEstablished(id(1), false);
        assertThat(restarted.next()).contains(new Item(2, 1).key());

        restarted.forgetUnconfirmed();
        assertThat(restarted.next()).contains(new Item(1, 1).key());
        restarted.setEstablished(id(1), true);
        restarted.remove(new Item(2, 1).key());
        assertThat(restarted.next()).contains(new Item(1, 1).key());
    }
}
