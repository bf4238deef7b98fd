package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OldGarbageTest {

    private long aliveMib = 30;
    private long garbageMib;
    private int collections;

    private OldGarbage watched() {
        return new OldGarbage(() -> (aliveMib + garbageMib) << 20, () -> {
            garbageMib = 0;
            collections++;
        });
    }

    @Test
    void garbageNeverGrowsBeyondWhatIsAlive() {
        OldGarbage old = watched();

        for (int minute = 0; minute < 300; minute++) {
            garbageMib++;
            old.look();
            assertThat(garbageMib).isLessThan(aliveMib);
        }

        assertThat(collections).isEqualTo(10);
    }

    @Test
    void whatStaysAliveCostsOneCollectionForEachDoubling() {
        OldGarbage old = watched();

        for (; aliveMib <= 480; aliveMib++) {
            old.look();
        }

        assertThat(collections).isEqualTo(4);
    }

    @Test
    void aLittleGarbageIsLeftInASmallHeap() {
        aliveMib = 4;
        OldGarbage old = watched();

        garbageMib = 15;
        old.look();

        assertThat(collections).isZero();
    }

    @Test
    void aCollectionOfTheJavaMachineCountsToo() {
        aliveMib = 300;
        OldGarbage old = watched();
        aliveMib = 30;
        old.look();

        garbageMib = 30;
        old.look();

        assertThat(collections).isOne();
    }
}
