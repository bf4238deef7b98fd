package org.nonos.mesh.install.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.platform.migration.MigrationRunner;

/** Lists the steps for a followed folder's state in order. That state lies outside the node, and so has a format of its own. */
public final class FolderMigrations {

    private static final List<Migration<Path>> STEPS = List.of(new CompleteListings());

    private FolderMigrations() {}

    /** @param state is the folder {@code .mesh-follow-…}, whose lock the caller must hold */
    public static void run(Path state) throws IOException {
        new MigrationRunner(state.resolve("format"), STEPS.getLast().format()).run(STEPS, state);
    }
}
