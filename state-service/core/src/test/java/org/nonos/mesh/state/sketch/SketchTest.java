package org.nonos.mesh.state.sketch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.ByteReader;

class SketchTest {

    private static final SketchKey KEY = new SketchKey(1, 2);

    /** The key 00 to 0f and the message 00 to 07 of the reference implementation's table of vectors. */
    @Test
    void theHashIsSipHash() {
        byte[] key = new byte[SketchKey.BYTES];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) i;
        }
        assertThat(SketchKey.read(new ByteReader(key)).hash(0x0706050403020100L))
                .isEqualTo(0x93f5f5799a932462L);
    }

    @Test
    void anElementIsInCellIWithProbabilityOneOverOnePlusHalfOfI() {
        int elements = 100_000;
        int[] hits = new int[200];
        for (int i = 1; i <= elements; i++) {
            for (CellSequence cells = new CellSequence(KEY.hash(i)); cells.cell() < hits.length; cells.advance()) {
                hits[cells.cell()]++;
            }
        }
        for (int i = 0; i < hits.length; i++) {
            double probability = 1 / (1 + i / 2.0);
            double deviation = Math.sqrt(elements * probability * (1 - probability));
            // The first step is drawn from a curve that is right to a fiftieth there.
            assertThat((double) hits[i])
                    .as("cell %d", i)
                    .isCloseTo(elements * probability, within(5 * deviation + (i < 4 ? 0.02 * elements : 0)));
        }
    }

    /** Figure 4 of the paper: at most 1.72 cells for each element that differs on average, 1.35 for many. */
    @ParameterizedTest(name = "{0} differences")
    @CsvSource({
        "1, 400, 1.0, 1.01",
        "4, 400, 1.3, 1.9",
        "30, 100, 1.35, 1.75",
        "1000, 12, 1.33, 1.45",
        "10000, 3, 1.33, 1.38"
    })
    @Tag("slow")
    void cellsForEachDifferenceAreAsPublished(int differences, int runs, double least, double most) {
        Random random = new Random(differences);
        long cells = 0;
        for (int run = 0; run < runs; run++) {
            cells += cellsNeeded(differences, new SketchKey(random.nextLong(), random.nextLong()), random);
        }
        assertThat((double) cells / runs / differences).isBetween(least, most);
    }

    /** By halving: with all of a sketch's cells up to n it decodes, with fewer not. */
    private static int cellsNeeded(int differences, SketchKey key, Random random) {
        Set<Long> elements = randomSet(differences, random);
        int no = 0;
        int yes = 3 * differences + 40;
        while (yes - no > 1) {
            int middle = (yes + no) / 2;
            if (decode(key, elements, Set.of(), middle).isPresent()) {
                yes = middle;
            } else {
                no = middle;
            }
        }
        return yes;
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void whatIsOnEitherSideAloneIsFoundAndNothingElse(long seed) {
        Random random = new Random(seed);
        Set<Long> both = randomSet(20_000, random);
        Set<Long> theirs = randomSet(random.nextInt(300), random);
        Set<Long> ours = randomSet(random.nextInt(300), random);
        Set<Long> expected = new HashSet<>(theirs);
        expected.addAll(ours);
        theirs.addAll(both);
        ours.addAll(both);
        assertThat(decode(new SketchKey(seed, 7), theirs, ours, 1_200))
                .as("seed %d", seed)
                .contains(expected);
    }

    @Test
    void theEstimateIsRightToWithinAThird() {
        Random random = new Random(5);
        for (int differences : new int[] {200, 1_000, 5_000}) {
            for (int ofTheirs : new int[] {0, differences / 2, differences}) {
                Set<Long> both = randomSet(20_000, random);
                Set<Long> theirs = randomSet(ofTheirs, random);
                Set<Long> ours = randomSet(differences - ofTheirs, random);
                theirs.addAll(both);
                ours.addAll(both);
                SketchDecoder decoder = new SketchDecoder(KEY);
                decoder.add(sketch(KEY, theirs, 0, 256), sketch(KEY, ours, 0, 256));
                assertThat((double) decoder.estimate(theirs.size() - ours.size()))
                        .isCloseTo(differences, within(differences / 3.0));
            }
        }
    }

    @Test
    void cellsMayComeInParts() {
        Set<Long> elements = randomSet(300, new Random(6));
        SketchDecoder decoder = new SketchDecoder(KEY);
        decoder.add(sketch(KEY, elements, 0, 100), new Sketch(0, 100));
        assertThat(decoder.decode()).isEmpty();
        decoder.add(sketch(KEY, elements, 100, 500), new Sketch(100, 500));
        assertThat(decoder.decode()).contains(elements);
    }

    /** Noise, and cells that each hold one valid element so that taking one out puts another in. */
    @Test
    void hostileSketchesEndAfterBoundedWork() {
        Random random = new Random(7);
        SketchDecoder noise = new SketchDecoder(KEY);
        SketchDecoder crafted = new SketchDecoder(KEY);
        Sketch wild = new Sketch(0, 5_000);
        Sketch pure = new Sketch(0, 5_000);
        for (int i = 0; i < 5_000; i++) {
            wild.set(i, random.nextLong(), random.nextInt(), i);
            long element = random.nextInt(10) + 1;
            pure.set(i, element, Sketch.checksum(KEY.hash(element)), 1);
        }
        noise.add(wild, new Sketch(0, 5_000));
        crafted.add(pure, new Sketch(0, 5_000));
        assertThat(noise.decode()).isEmpty();
        assertThat(crafted.decode()).isEmpty();
    }

    private static Optional<Set<Long>> decode(SketchKey key, Set<Long> theirs, Set<Long> ours, int cells) {
        SketchDecoder decoder = new SketchDecoder(key);
        decoder.add(sketch(key, theirs, 0, cells), sketch(key, ours, 0, cells));
        return decoder.decode();
    }

    private static Sketch sketch(SketchKey key, Set<Long> elements, int first, int cells) {
        return Sketch.of(key, first, cells, each -> elements.forEach(each::accept));
    }

    private static Set<Long> randomSet(int size, Random random) {
        Set<Long> set = new HashSet<>();
        while (set.size() < size) {
            set.add(random.nextLong());
        }
        return set;
    }
}
