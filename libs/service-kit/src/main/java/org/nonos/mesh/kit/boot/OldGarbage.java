package org.nonos.mesh.kit.boot;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Has the old generation collected whenever it has doubled. The serial collector would wait until the heap is as large as it
 * may be, so that every node would come to hold that much after some days, whatever it needs.
 */
final class OldGarbage {

    /** Less is not worth a pause. */
    private static final long LEAST_BYTES = 16L << 20;

    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final LongSupplier usedBytes;
    private final Runnable collect;
    private long aliveBytes;

    OldGarbage(LongSupplier usedBytes, Runnable collect) {
        this.usedBytes = usedBytes;
        this.collect = collect;
        this.aliveBytes = usedBytes.getAsLong();
    }

    /** From now on, unless the operator has chosen another collector. */
    static void watch() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .forEach(pool -> Thread.ofVirtual()
                        .name("mesh-old-garbage")
                        .start(() -> new OldGarbage(() -> pool.getUsage().getUsed(), System::gc)
                                .lookForever(new IdleHeap(pool::getUsage, IdleHeap::collectTightly))));
    }

    private void lookForever(IdleHeap idle) {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                look();
                idle.look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        long used = usedBytes.getAsLong();
        if (used - aliveBytes >= Math.max(LEAST_BYTES, aliveBytes)) {
            collect.run();
            aliveBytes = usedBytes.getAsLong();
        } else {
            // The Java machine may have collected by itself.
            aliveBytes = Math.min(aliveBytes, used);
        }
    }
}
