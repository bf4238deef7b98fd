package org.nonos.mesh.protocol.air;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.Realm;

class FountainTest {

    private static final Realm REALM = new Realm("test");

    private static Fountain fountain(byte[] object, int symbolBytes) {
        return new Fountain(ObjectHead.of(REALM, ObjectKind.CAPSULE, object, symbolBytes), object);
    }

    @Test
    void anySymbolsInAnyOrderGiveTheObject() {
        Random random = new Random(1);
        for (int length : new int[] {1, 167, 168, 169, 64 * 168, 64 * 168 + 1, 100_000}) {
            byte[] object = new byte[length];
            random.nextBytes(object);
            Fountain fountain = fountain(object, 168);
            FountainDecoder decoder = new FountainDecoder(fountain.head());
            while (!decoder.isComplete()) {
                int number = random.nextInt(2 * fountain.head().symbols() + 20);
                decoder.add(number, fountain.symbol(number));
            }
            assertThat(decoder.solve()).as("%d bytes", length).isEqualTo(object);
            assertThat(decoder.rowBytes())
                    .isLessThanOrEqualTo(168 + fountain.head().symbols() / 8 + 8);
        }
    }

    /** k + e random rows have rank k with the chance ∏ (1 − 2^−i), i from e + 1 to k + e. */
    @Test
    void extraSymbolsAreNeededAsOftenAsTheFormulaSays() {
        int runs = 10_000;
        int pieces = 40;
        int[] needed = new int[64];
        Random random = new Random(2);
        byte[] symbol = new byte[64];
        for (int run = 0; run < runs; run++) {
            FountainDecoder decoder =
                    new FountainDecoder(new ObjectHead(random.nextLong(), ObjectKind.CAPSULE, pieces * 64, 64));
            int taken = 0;
            for (int first = pieces + random.nextInt(1_000_000); !decoder.isComplete(); taken++) {
                decoder.add(first + taken, symbol);
            }
            needed[taken - pieces]++;
        }
        for (int extra = 0; extra <= 6; extra++) {
            double enough = IntStream.rangeClosed(extra + 1, pieces + extra)
                    .mapToDouble(i -> 1 - Math.pow(2, -i))
                    .reduce(1, (a, b) -> a * b);
            double deviation = Math.sqrt(enough * (1 - enough) / runs);
            assertThat(Arrays.stream(needed, 0, extra + 1).sum() / (double) runs)
                    .as("%d extra", extra)
                    .isBetween(enough - 4 * deviation, enough + 4 * deviation);
        }
    }
}
