package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import org.junit.jupiter.api.Test;

class IdleHeapTest {
    private long usedMib = 30;
    private long committedMib = 32;
    private int collections;

    @Test
    void aGrownHeapIsCollectedOnceAfterTheWorkEvenIfItCannotShrink() {
        IdleHeap heap =
                new IdleHeap(() -> new MemoryUsage(0, usedMib << 20, committedMib << 20, -1), () -> collections++);
        heap.look();
        heap.look();
        committedMib = 100;
        while (usedMib < 90) {
            usedMib += 5;
            heap.look();
        }
        assertThat(collections).isZero();
        for (int minute = 0; minute < 60; minute++) {
            heap.look();
        }
        assertThat(collections).isOne();
    }
}
