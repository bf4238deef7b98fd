package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.platform.migration.MigrationRunner;
import org.nonos.mesh.platform.migration.NewerFormatException;

/**
 * The number in each layer's file {@code format}. All layers share one sequence of numbers, which docs/reference/compatibility.md
 * lists. Releases up to 0.6.0 wrote 4 or nothing, whatever they had converted, so every step has a higher number.
 */
public final class DataFormat {

    public static final String FILE = "format";

    /** A new migration of any layer raises this number by one, and takes it. */
    public static final int CURRENT = 20;

    /** Converts nothing. It comes first so that release 0.6.0, which would drop private releases, refuses the folder from then on. */
    private record ExcludeOldReleases() implements Migration<Object> {
        @Override
        public int format() {
            return 5;
        }

        @Override
        public void apply(Object data) {}
    }

    private DataFormat() {}

    /** @throws OperatorError if a later release has written the folder */
    public static int of(Path folder) throws IOException {
        try {
            return runner(folder).storedFormat();
        } catch (NewerFormatException e) {
            throw new OperatorError("data-format-newer", String.valueOf(e.getMessage()), e);
        }
    }

    static <T> void migrate(Path folder, List<? extends Migration<? super T>> steps, T data) throws IOException {
        List<Migration<? super T>> all = new ArrayList<>(steps);
        all.addFirst(new ExcludeOldReleases());
        runner(folder).run(all, data);
    }

    private static MigrationRunner runner(Path folder) {
        return new MigrationRunner(folder.resolve(FILE), CURRENT);
    }
}
