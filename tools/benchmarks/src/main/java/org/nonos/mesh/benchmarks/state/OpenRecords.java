package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.IntStream;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.kit.store.Store;

/** How long a state layer with many receipts takes from opening its store to knowing its roots, and the memory it holds then. */
public final class OpenRecords {

    private static final String FILE = "state.db";

    private OpenRecords() {}

    /** @param records receipts in the store, which is made first */
    public static Report run(int records) throws IOException {
        try (StoreFolder folder = StoreFolder.create()) {
            try (Store store = folder.open(FILE)) {
                new StateNode(1, store).add(IntStream.range(0, records));
            }
            long before = used();
            long begun = System.nanoTime();
            try (Store store = folder.open(FILE)) {
                return new Report("Opening a store", "receipts", "store, MB", "seconds", "memory, MB")
                        .row(figures(new StateNode(1, store), folder.path().resolve(FILE), records, before, begun));
            }
        }
    }

    private static String[] figures(StateNode node, Path file, int records, long before, long begun)
            throws IOException {
        if (node.roots().receipts() != records) {
            throw new IllegalStateException("only " + node.roots().receipts() + " receipts came back");
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        long held = used() - before;
        node.tickAfter(0);
        return new String[] {
            Integer.toString(records),
            Long.toString(Files.size(file) / 1_000_000),
            String.format(Locale.ROOT, "%.1f", seconds),
            Long.toString(held / 1_000_000)
        };
    }

    private static long used() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
